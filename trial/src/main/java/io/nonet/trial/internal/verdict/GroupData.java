package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.round.Writes;
import io.nonet.trial.internal.verdict.DataLoss.Evidence;
import io.nonet.trial.internal.verdict.DataLoss.Fate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether a group has kept its data: by the records that Nonet wrote to its servers, and for all else by its files. */
final class GroupData {
    /** Without the files of caches, and of servers whose records are all there. */
    final DataLoss files;

    private final RoundRecord round;
    private final Group group;
    private final DiskRecord disks;
    /** The tasks that did not stop in time. */
    private final Set<String> killed;
    /** That of the services that got records, and are no caches. */
    private final List<Traffic> written;

    GroupData(RoundRecord round, GroupRecord seen) {
        this.round = round;
        this.group = seen.group();
        this.written = round.trafficOf(group).stream()
                .filter(some ->
                        some.writes().isPresent() && !isCache(some.probe().service()))
                .toList();
        this.disks = seen.disks();
        this.killed = TaskEvents.of(seen).killedAfterTimeout();
        this.files = DataLoss.of(
                disks,
                file -> isCache(file)
                        || writes().anyMatch(one -> one.task().equals(file.task())
                                && one.areAllThere().orElse(false)),
                round.trafficOf(group).stream().anyMatch(some -> some.probe().asksForChanges()));
    }

    private boolean isCache(String service) {
        return round.limits().caches().contains(service);
    }

    /** Whether a file lies in a cache, or is of a service that is one. Unless its task is known, that has all files of its group. */
    private boolean isCache(Disk.File file) {
        return round.limits().isInCache(file.path())
                || group.services().stream()
                        .filter(service -> isCache(service.name()))
                        .anyMatch(service ->
                                taskOf(service).map(file.task()::equals).orElse(true));
    }

    private Optional<String> taskOf(ServiceBlock service) {
        return round.trafficOf(group).stream()
                .filter(some -> some.probe().service().equals(service.name()))
                .flatMap(some -> some.writes().map(Writes::task).stream())
                .findFirst()
                .or(service::task);
    }

    private Stream<Writes> writes() {
        return written.stream().flatMap(some -> some.writes().stream());
    }

    /** Whether anything says that it has state, which is no cache. */
    boolean mayHaveState() {
        boolean isAllCache =
                !group.services().isEmpty() && group.services().stream().allMatch(service -> isCache(service.name()));
        return !isAllCache
                && (files.outcomes().stream().anyMatch(outcome -> outcome.fate() != Fate.NO_DATA)
                        || !unnamedVolumes().isEmpty()
                        || !atStop().isEmpty()
                        || round.trafficOf(group).stream()
                                .filter(some -> !isCache(some.probe().service()))
                                .anyMatch(some -> some.probe().asksForChanges()
                                        || some.writes().isPresent()
                                        || some.noWrites().isPresent()));
    }

    private List<String> atStop() {
        return disks.atStop().stream()
                .filter(path -> !round.limits().isInCache(path))
                .toList();
    }

    private List<String> unnamedVolumes() {
        return disks.changes().stream()
                .flatMap(change -> change.before().stream())
                .flatMap(disk -> disk.unnamedVolumes().stream())
                .filter(path -> !round.limits().isInCache(path))
                .distinct()
                .toList();
    }

    /** Empty if it has none, or nobody can tell. */
    Optional<Boolean> isKept() {
        Optional<Boolean> byFiles = files.withData().filter(kept -> kept || evidence(false) == Evidence.NONE);
        return Stream.concat(writes().map(Writes::areAllThere), Stream.of(byFiles))
                .flatMap(Optional::stream)
                .reduce(Boolean::logicalAnd)
                .filter(kept -> !kept || writes().allMatch(one -> one.notRead().isEmpty()));
    }

    /** What may outrank its files. Nothing outranks a lost record. */
    private Evidence evidence(boolean checkPassed) {
        if (writes().anyMatch(one -> one.lost() + one.notEverywhere() > 0)) {
            return Evidence.NONE;
        }
        if (checkPassed) {
            return Evidence.CHECK_PASSED;
        }
        // Records say nothing of what the user's other requests have written.
        List<Traffic> ofUser = round.trafficOf(group).stream()
                .filter(some -> some.probe().asksForChanges())
                .toList();
        if (!ofUser.isEmpty() && ofUser.stream().allMatch(Traffic::hasAllRecords)) {
            return Evidence.RECORDS_ARE_THERE;
        }
        return round.members().hasPeers(group) ? Evidence.HAS_PEERS : Evidence.NONE;
    }

    /** @param checkPassed whether the user's check passed afterwards */
    List<Finding> findings(boolean checkPassed) {
        List<Finding> findings = new ArrayList<>();
        // A proxy that shows all records of the server beside it adds nothing.
        written.stream()
                .filter(some -> some.probe().call().protocol() == ServiceProbe.Protocol.WRITES
                        || !some.hasAllRecords()
                        || written.stream()
                                        .filter(other -> other.probe()
                                                .service()
                                                .equals(some.probe().service()))
                                        .count()
                                == 1)
                .forEach(some -> some.writes().ifPresent(writes -> findings.add(judge(some, writes))));
        findings.addAll(files.findings(group, evidence(checkPassed)));
        if (mayHaveState() && !atStop().isEmpty() && !isKept().orElse(false)) {
            findings.add(
                    FindingType.WRITES_AT_STOP.finding(
                            "When it is told to stop, " + group + " writes " + Phrases.some(atStop())
                                    + ". So it may keep state in its memory, which a crash loses and a second instance does not share."));
        }
        if (mayHaveState()
                && isKept().isEmpty()
                && files.data().isEmpty()
                && !unnamedVolumes().isEmpty()) {
            findings.add(
                    FindingType.UNMOUNTED_VOLUME.finding(
                            "An image of " + group + " declares a volume at "
                                    + Phrases.some(unnamedVolumes())
                                    + ", and the job mounts nothing there. Each new container starts"
                                    + " without what the last one kept in it. Mount a volume, or say with --cache that it may be lost."));
        }
        return findings;
    }

    private static Finding judge(Traffic some, Writes writes) {
        ServiceProbe probe = some.probe();
        String subject = "Service " + probe.service() + " (" + probe.call().method() + "): ";
        if (writes.notRead().isPresent()) {
            return FindingType.NOT_SHOWN.finding(subject + "Nonet could not read its writes back: "
                    + writes.notRead().get() + ".");
        }
        String counts = subject + Phrases.count(writes.acknowledged(), "write") + " acknowledged, "
                + (writes.acknowledged() - writes.lost()) + " there";
        if (writes.lost() == 0 && writes.notEverywhere() > 0) {
            return FindingType.RECORDS_SPLIT.finding(counts + ", but " + writes.notEverywhere()
                    + " only in some of its instances. A caller that asks another does not find them.");
        }
        if (writes.lost() == 0) {
            boolean wasAway = probe.call().protocol() == ServiceProbe.Protocol.WRITES
                    && !some.requests().failed().isEmpty();
            return FindingType.WRITES.finding(counts + "."
                    + (wasAway
                            ? " Nobody could write for "
                                    + Phrases.seconds(some.requests().silence()) + "."
                            : ""));
        }
        String ifCache = writes.looksLikeACache()
                ? " It is set up like a cache; if it is one, say so with --cache " + probe.service() + "."
                : "";
        return FindingType.WRITES_LOST.finding(counts + ", " + writes.lost() + " lost." + ifCache);
    }

    /** Adds what would have kept the data. */
    void explain(Causes causes) {
        if (round.impact().has(Trait.CUTS_PEERS)) {
            return;
        }
        boolean wasStopped = round.impact().stopsInstances();
        // A volume keeps no two instances alike, and a replica gets its records from its primary.
        if ((!written.isEmpty()
                        && written.stream()
                                .allMatch(some -> some.probe().call().protocol() == ServiceProbe.Protocol.LOGINS))
                || writes().anyMatch(one -> one.notEverywhere() > 0)) {
            return;
        }
        if (evidence(false) == Evidence.NONE) {
            DataAdvice.of(group, files, wasStopped).addTo(causes);
        }
        writes().filter(writes -> writes.lost() > 0 && !writes.looksLikeACache())
                .forEach(writes -> {
                    if (files.data().stream().noneMatch(file -> file.task().equals(writes.task()))) {
                        DataAdvice.forTask(group, disks, writes.task(), wasStopped)
                                .addTo(causes);
                    }
                    // A server that is stopped in order saves all that it has.
                    writes.weakness()
                            .filter(any -> !wasStopped || killed.contains(writes.task()))
                            .ifPresent(weakness -> causes.advice.add(advice(writes.task(), weakness)));
                });
        if (causes.findings.isEmpty() && causes.advice.isEmpty() && lostWhatNoFileHad()) {
            causes.findings.add(FindingType.UNSAVED_WRITES.finding("Nonet saw no file with data that " + group
                    + " has left behind. So its program probably had the lost records only in its memory."));
        }
    }

    /** A group that calls others may have passed its records on. */
    private boolean lostWhatNoFileHad() {
        return writes().anyMatch(one -> one.lost() > 0)
                && !disks.changes().isEmpty()
                && !Findings.anyFailure(files.findings(group, Evidence.NONE))
                && files.files(Fate.MAYBE_LEFT_BEHIND).isEmpty()
                && round.groups().stream().noneMatch(other -> group.looksUp(other.group()));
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
                                        .collect(Collectors.joining(", "))),
                Findings.location(group.origin()));
    }
}
