package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;

/** Writes the short title of a problem that {@code nonet try} has found in a job. */
final class ProblemTitle {
    private ProblemTitle() {}

    /** See {@code Problem.title}. */
    static String of(Occurrence worst, List<Finding> causes, List<Advice> changes) {
        if (worst.severity() == Severity.SINGLE_DOWNTIME) {
            return "has downtime, since it runs a single instance";
        }
        if (causes.stream().anyMatch(FindingType.STALE_REGISTRATION::matches)) {
            return "keeps a dead instance in Consul: it has no health check";
        }
        FindingType failure = FindingType.of(worst.findings().get(0).id()).orElse(FindingType.NOT_SURVIVED);
        String why = causes.stream()
                // That failure says the same.
                .filter(one -> failure != FindingType.RECORDS_SPLIT || !FindingType.UNSHARED_DATA.matches(one))
                .flatMap(one -> FindingType.of(one.id()).map(ProblemTitle::cause).stream())
                .filter(words -> !words.isEmpty())
                .findFirst()
                .map(": "::concat)
                .orElseGet(() -> changes(changes));
        return failure(failure) + why;
    }

    private static String changes(List<Advice> changes) {
        if (changes.stream().anyMatch(AdviceKind.HOST_VOLUME::matches)) {
            return ": it needs a volume"
                    + (changes.stream().anyMatch(AdviceKind.HOSTNAME::matches) ? " and a fixed hostname" : "");
        }
        return changes.stream()
                .flatMap(change -> SettingCause.of(change).stream())
                .findFirst()
                .map(cause -> ": " + cause.title())
                .orElse("");
    }

    private static String failure(FindingType type) {
        return switch (type) {
            case FAILED_REQUESTS -> "drops requests";
            case OUTAGE -> "has an outage";
            case CHECK_FAILED -> "fails your check";
            case DEPENDENCY -> "fails when a dependency fails";
            case NOT_BACK, UNHEALTHY -> "does not recover";
            case RESTART_LOOP -> "is stuck in a restart loop";
            case CANNOT_RESTART -> "cannot restart after a crash";
            case HANGS -> "is not restarted when it hangs";
            case GIVEN_UP -> "stays down after repeated failures";
            case NOT_REPLACED -> "gets no healthy replacement";
            case REPLACED -> "is rescheduled needlessly";
            case STUCK_DRAIN -> "blocks a node drain";
            case UNSAFE_CHANGE -> "runs on a cluster that the change harms";
            case NO_WAY_BACK -> "runs on a cluster that cannot go back";
            case STUCK_UPDATE -> "does not finish its deployment";
            case LEFT_OVER -> "leaves a process or a service behind";
            case TEMPLATE_GAVE_UP -> "is killed when its template runs out of retries";
            case CHANGED_PORT -> "loses a static port in its new version";
            case REMOVED_SERVICE -> "loses a service in its new version";
            case BAD_RELEASE_ACCEPTED -> "rolls a broken version out";
            case NOT_REVERTED -> "stays down after a broken deployment";
            case WORK_REPEATED -> "repeats its work";
            case WORK_LOST -> "leaves its work unfinished";
            case WRITES_LOST -> "loses acknowledged writes";
            case RECORDS_SPLIT -> "has different data in each instance";
            case DATA_LEFT_BEHIND, DATA_SHRUNK -> "loses its data";
            case DATA_NOT_USED -> "ignores its old data after a restart";
            case UNUSED_VOLUME -> "does not use its volume, and probably loses its data";
            case STRANDED_VOLUME -> "probably loses its data: it moves to another client, and its volume does not";
            case UNMOUNTED_VOLUME -> "probably loses its data: nothing is mounted at its image's volume";
            default -> "fails";
        };
    }

    /** Empty if it adds nothing to the words for its failure. */
    private static String cause(FindingType type) {
        return switch (type) {
            case TEMPLATE_RESTART -> "a template restarts all its tasks at once";
            case UNSTABLE_TEMPLATE -> "a template changes each time it is rendered";
            case ADDRESS_IN_ENV -> "an address in an env template restarts it";
            case STALE_TEMPLATE -> "it keeps using old addresses";
            case EARLY_CHECK -> "its check passes before it is ready";
            case MISSING_CHECK -> "it has no health check, and gets requests before it is ready";
            case GROUPS_UPDATED_TOGETHER -> "all its groups are updated at once";
            case SPLIT_BRAIN -> "an isolated member accepts writes";
            case UNSHARED_DATA -> "its instances share no data";
            case NOTHING_MOUNTED -> "nothing is mounted at its image's volume";
            case WRONG_MOUNT -> "its volume is not mounted where its data is";
            case MOVED_MOUNT -> "its volume moves to another path";
            case ONE_WRITER -> "it depends on one primary";
            case STALE_REPLICA -> "a replica stops replicating";
            case VOLUME_USED_TWICE -> "two instances use one volume";
            case NO_QUORUM -> "two members lose their quorum when one is away";
            case OLD_VERSION_BROKEN -> "the new version breaks the old one";
            case CHECK_RESTART -> "check_restart restarts it";
            case BLIND_CHECK_RESTART -> "its check_restart does not notice that";
            case NOT_PREPARED_AGAIN -> "a restart skips its setup";
            case ENDED_BY_SIGNAL -> "its change_signal kills it";
            case CHANGE_SCRIPT -> "its change_script fails";
            case UNCHECKED_LOOKUP -> "nomadService ignores health checks";
            case GROUPS_ON_ONE_CLIENT -> "all its groups run on one client";
            case STOPPED_FIRST -> "its tasks stop in the wrong order";
            case KILLED_IN_SHUTDOWN -> "it is killed before its shutdown ends";
            case STOPPED_ON_RECONNECT -> "Nomad stops it when its clients reconnect";
            case DATA_STAYS -> "it moves to another client, and its storage does not";
            case PORT_TAKEN -> "its port is in use";
            case OUT_OF_MEMORY -> "it runs out of memory";
            case VAULT_LOGIN -> "it gets no Vault token";
            case TASK_ENDED -> "a task fails";
            case CUT_OFF -> "it stops with requests in flight";
            case SYSTEM_UPDATE -> "all its instances are replaced at once";
            default -> "";
        };
    }
}
