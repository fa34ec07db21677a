package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether a group has kept its data: by the records that Nonet wrote to its servers, and for all else by its files. */
final class GroupData {
    private static final String LOST = "writes-lost";

    /** Without the files of caches, and of servers whose records are all there. */
    final DataLoss files;

    private final RoundRecord round;
    private final Group group;
    /** That of the services that got records, and are no caches. */
    private final List<Traffic> written;

    GroupData(RoundRecord round, GroupRecord seen) {
        this.round = round;
        this.group = seen.group();
        this.written = round.trafficOf(group).stream()
                .filter(some ->
                        some.writes().isPresent() && !isCache(some.probe().service()))
                .toList();
        this.files = DataLoss.of(seen.disks());
    }

    /** Whether a finding shows a loss that no trouble in the cluster can explain. */
    static boolean isLoss(Finding finding) {
        return finding.kind().equals(Finding.FAILURE)
                && Set.of(LOST, DataLoss.ID).contains(finding.id());
    }

    private boolean isCache(String service) {
        return round.limits().caches().contains(service);
    }

    private Stream<Writes> writes() {
        return written.stream().flatMap(some -> some.writes().stream());
    }

    /** Empty if it has none, or nobody can tell. */
    Optional<Boolean> isKept() {
        return Stream.concat(writes().map(Writes::areAllThere), Stream.of(files.withData()))
                .flatMap(Optional::stream)
                .reduce(Boolean::logicalAnd)
                .filter(kept -> !kept || writes().allMatch(one -> one.notRead().isEmpty()));
    }

    /** @param checkPassed whether the user's check passed afterwards, which excuses lost files but no lost record */
    List<Finding> findings(boolean checkPassed) {
        return Stream.concat(
                        written.stream()
                                .flatMap(some -> some.writes().map(writes -> judge(some.probe(), writes)).stream()),
                        files.findings(group, checkPassed && writes().allMatch(one -> one.lost() == 0)).stream())
                .toList();
    }

    private static Finding judge(ServiceProbe probe, Writes writes) {
        String subject = "Service " + probe.service() + " (" + probe.call().method() + "): ";
        if (writes.notRead().isPresent()) {
            return Findings.note(
                    Findings.NOT_SHOWN,
                    subject + "Nonet could not read its writes back: "
                            + writes.notRead().get() + ".");
        }
        String counts = subject + Phrases.count(writes.acknowledged(), "write") + " acknowledged, "
                + (writes.acknowledged() - writes.lost()) + " there";
        if (writes.lost() == 0) {
            return Findings.note("writes", counts + ".");
        }
        String ifCache = writes.looksLikeACache()
                ? " It is set up like a cache; if it is one, say so with --cache " + probe.service() + "."
                : "";
        return Findings.failure(LOST, counts + ", " + writes.lost() + " lost." + ifCache);
    }

    /** The settings that explain lost records, if a server crashed. */
    List<Advice> advice() {
        return writes().filter(writes -> writes.lost() > 0
                        && !writes.looksLikeACache()
                        && !round.impact().stopsInstances())
                .flatMap(writes -> writes.weakness().map(weakness -> advice(writes.task(), weakness)).stream())
                .toList();
    }

    private Advice advice(String task, Writes.Weakness weakness) {
        return new Advice(
                "args",
                "Let the server save a write before it acknowledges it. With " + weakness.setting()
                        + " a crash loses the latest, even on a disk that is kept. Add these to its arguments, or the same to its configuration.",
                """
                group "%s" {
                  task "%s" {
                    config {
                      args = [%s]
                    }
                  }
                }""".formatted(
                                group.name(),
                                task,
                                weakness.arguments().stream()
                                        .map(one -> '"' + one + '"')
                                        .collect(Collectors.joining(", "))));
    }
}
