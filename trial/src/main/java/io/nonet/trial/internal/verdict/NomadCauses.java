package io.nonet.trial.internal.verdict;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The causes that lie in what Nomad leaves undone, although a reader of the file would expect it. */
record NomadCauses(RoundRecord round, JobRecord job, GroupRecord seen) {
    /** @param hasSuffered whether one of the group's services failed */
    List<Finding> find(boolean hasSuffered, boolean checkFailed) {
        List<Finding> causes = new ArrayList<>();
        notPreparedAgain(checkFailed).ifPresent(causes::add);
        if (hasSuffered) {
            Stream.of(uncheckedLookup(), oneClient(), systemUpdate())
                    .flatMap(Optional::stream)
                    .forEach(causes::add);
        }
        return causes;
    }

    /** For requests that failed without another cause, and without advice. If nothing explains them, it tells what came just before. */
    Optional<Finding> lastResort() {
        boolean wasInterrupted = events(seen).stream().anyMatch(NomadCauses::isStart)
                && round.impact().kind() != Kind.INDIRECT;
        if (round.isSingle(seen.group()) && wasInterrupted && !round.impact().has(Trait.BREAKS_RELEASE)) {
            return Optional.of(FindingType.ONLY_INSTANCE.finding("Nothing answers for the only instance of "
                    + seen.group() + " while Nomad restarts or replaces it."));
        }
        Optional<Instant> firstFailure = round.trafficOf(seen.group()).stream()
                .flatMap(some -> some.requests().failed().stream())
                .map(Requests::end)
                .min(Comparator.naturalOrder())
                .flatMap(nanos -> round.timeZero().map(zero -> zero.plusNanos(nanos)));
        return firstFailure
                .filter(any -> !round.impact().has(Trait.BREAKS_RELEASE))
                .flatMap(failure -> round.groups().stream()
                        .flatMap(group -> events(group).stream())
                        .filter(one -> time(one).isBefore(failure))
                        .max(Comparator.comparing(NomadCauses::time)))
                .map(one -> FindingType.LAST_EVENT.finding(
                        "Nonet knows no cause. The last event before the first request to " + seen.group()
                                + " failed was \"" + one.event().displayMessage() + "\", of " + one.subject() + "."));
    }

    private static Instant time(Happened one) {
        return requireNonNullElse(one.event().time(), Instant.EPOCH);
    }

    private static List<Happened> events(GroupRecord group) {
        return TaskEvents.of(group).all();
    }

    /** A task started again in its old allocation and did not work there, without what had prepared its first start. */
    private Optional<Finding> notPreparedAgain(boolean checkFailed) {
        Group group = seen.group();
        for (Allocation old : seen.before()) {
            List<Happened> own = events(seen).stream()
                    .filter(one -> one.allocation().id().equals(old.id()))
                    .toList();
            List<Happened> sinceStart = own.stream()
                    .dropWhile(one -> !isStart(one) || !group.lastingTasks().contains(one.task()))
                    .toList();
            boolean staysBroken = seen.after().stream().anyMatch(one -> one.id().equals(old.id()))
                    && (checkFailed
                            || job.unhealthy().isPresent()
                            || round.trafficOf(group).stream()
                                    .anyMatch(some -> some.stillFailing().isPresent()));
            if (sinceStart.isEmpty()
                    || !(staysBroken
                            || sinceStart.stream()
                                    .anyMatch(one -> one.isExit()
                                            && !one.wasAsked()
                                            && group.lastingTasks().contains(one.task())))) {
                continue;
            }
            String restarted =
                    "Nomad started " + sinceStart.get(0).subject() + " again in the same allocation, and did not ";
            String reboot = round.impact().has(Trait.ENDS_TASKS)
                    ? " A reboot empties the folder secrets, and undoes all that is not on the disk."
                    : "";
            for (TaskBlock task : group.block().tasks()) {
                if (task.preparesOnce()
                        && own.stream()
                                .noneMatch(one -> isStart(one) && one.task().equals(task.name()))) {
                    return Optional.of(Findings.at(
                            task.origin(),
                            FindingType.NOT_PREPARED_AGAIN.finding(restarted + "run the " + task.hook() + " task "
                                    + task.name() + " again." + reboot)));
                }
                if (task.downloadsSecrets()
                        && !reboot.isEmpty()
                        && own.stream().noneMatch(one -> one.event().type().equals("Downloading Artifacts"))) {
                    return Optional.of(Findings.at(
                            task.origin(),
                            FindingType.NOT_PREPARED_AGAIN.finding(
                                    restarted + "download the artifact of task " + task.name() + " again." + reboot)));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isStart(Happened one) {
        return one.event().type().equals("Started");
    }

    /** The group failed requests although nothing stopped its own tasks then, while an instance that it looks up in Nomad started or hung. */
    private Optional<Finding> uncheckedLookup() {
        boolean passedOnErrors = round.trafficOf(seen.group()).stream()
                .flatMap(some -> some.requests().failed().stream())
                .anyMatch(request -> Requests.isAnswered(request) || Requests.hasTimedOut(request));
        for (TemplateBlock template : passedOnErrors ? seen.group().block().templates() : List.<TemplateBlock>of()) {
            for (Lookup lookup : template.lookups()) {
                if (lookup.inNomad() && round.groups().stream().anyMatch(other -> wasListedUnhealthy(other, lookup))) {
                    return Optional.of(
                            Findings.at(
                                    template.origin(),
                                    FindingType.UNCHECKED_LOOKUP.finding(
                                            "The template " + template.destination() + " of " + seen.group()
                                                    + " gets the instances of " + lookup.service()
                                                    + " from nomadService, which lists them whether their checks pass or not. So it sent requests to one that was not ready.")));
                }
            }
        }
        return Optional.empty();
    }

    private boolean wasListedUnhealthy(GroupRecord other, Lookup lookup) {
        return !other.group().equals(seen.group())
                && other.group().services().stream()
                        .anyMatch(service ->
                                lookup.finds(service) && !service.checks().isEmpty())
                && (events(other).stream().anyMatch(NomadCauses::isStart)
                        || (round.impact().has(Trait.FREEZES_TASK) && !other.wasSpared()));
    }

    /** Nomad keeps only the instances of one group apart. */
    private Optional<Finding> oneClient() {
        List<Group> beside = round.members().beside(seen.group());
        List<GroupRecord> members = round.groups().stream()
                .filter(one -> one.equals(seen) || beside.contains(one.group()))
                .toList();
        List<String> clients = members.stream()
                .flatMap(one -> one.before().stream())
                .map(Allocation::nodeName)
                .distinct()
                .toList();
        if (beside.isEmpty() || clients.size() != 1 || !round.impact().has(Trait.HITS_CLIENT)) {
            return Optional.empty();
        }
        return Optional.of(Findings.at(
                members.get(0).group().origin(),
                FindingType.GROUPS_ON_ONE_CLIENT.finding("The groups "
                        + Phrases.some(
                                members.stream().map(one -> one.group().name()).toList())
                        + " share a service, and all ran on " + clients.get(0)
                        + ". Nomad keeps instances apart only within each group, and so does a spread.")));
    }

    private Optional<Finding> systemUpdate() {
        Group group = seen.group();
        if (group.hasDeployments()
                || !round.impact().has(Trait.UPDATES)
                || round.impact().has(Trait.BREAKS_RELEASE)
                || seen.down().isEmpty()
                || group.count() < 2) {
            return Optional.empty();
        }
        return Optional.of(
                FindingType.SYSTEM_UPDATE.finding(
                        "All instances of " + group + " were down together. Nomad " + group.nomad()
                                + " does not wait for the health of a system job. It goes by max_parallel and stagger in the job's own block update alone."));
    }
}
