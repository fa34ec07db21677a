package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DATA_LEFT_BEHIND;
import static io.nonet.trial.internal.finding.FindingType.DATA_NOT_USED;
import static io.nonet.trial.internal.finding.FindingType.DATA_SHRUNK;
import static io.nonet.trial.internal.finding.FindingType.EMPTY_VOLUME;
import static io.nonet.trial.internal.finding.FindingType.UNMOUNTED_VOLUME;
import static io.nonet.trial.internal.finding.FindingType.UNUSED_VOLUME;
import static io.nonet.trial.internal.finding.FindingType.WRITES_AT_STOP;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Finding;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.advice.IdleVolume;
import io.nonet.trial.internal.facts.DataLoss;
import io.nonet.trial.internal.facts.EmptyVolumes;
import io.nonet.trial.internal.facts.FileFate;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupData.Evidence;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules about whether a group has kept its data. */
final class DataRules {
    private DataRules() {}

    /** Each instance of a database must have all records that it has acknowledged. */
    static final class LostWrites implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            List<String> services = facts.data.written.stream()
                    .map(some -> some.probe().service())
                    .toList();
            for (Traffic some : facts.data.written) {
                // A proxy that shows all records of the server beside it adds nothing.
                if (some.probe().speaks(ServiceProbe.Protocol.WRITES)
                        || !some.hasAllRecords()
                        || Collections.frequency(services, some.probe().service()) == 1) {
                    report.add(judge(some, some.writes().orElseThrow()));
                }
            }
        }

        private static Finding judge(Traffic some, Writes writes) {
            ServiceProbe probe = some.probe();
            if (writes.notRead().isPresent()) {
                return FindingType.NOT_SHOWN.finding(subject(probe) + "Nonet could not read its writes back: "
                        + writes.notRead().get() + ".");
            }
            boolean wasAway = probe.speaks(ServiceProbe.Protocol.WRITES)
                    && !some.requests().failed().isEmpty();
            String away = wasAway
                    ? " Nobody could write for "
                            + Phrases.seconds(some.requests().silence()) + "."
                    : "";
            return loss(probe, writes).orElseGet(() -> FindingType.WRITES.finding(counts(probe, writes) + "." + away));
        }

        /** Empty if no record was found missing. */
        static Optional<Finding> loss(ServiceProbe probe, Writes writes) {
            if (writes.lost() > 0) {
                String ifCache = writes.looksLikeACache()
                        ? " It is set up like a cache; if it is one, say so with --cache " + probe.service() + "."
                        : "";
                return Optional.of(FindingType.WRITES_LOST.finding(
                        counts(probe, writes) + ", " + writes.lost() + " lost." + ifCache));
            }
            if (writes.notEverywhere() > 0) {
                return Optional.of(
                        FindingType.RECORDS_SPLIT.finding(counts(probe, writes) + ", but " + writes.notEverywhere()
                                + " only in some of its instances. A caller that asks another does not find them."));
            }
            return Optional.empty();
        }

        private static String counts(ServiceProbe probe, Writes writes) {
            return subject(probe) + MessageText.count(writes.acknowledged(), "write") + " acknowledged, "
                    + (writes.acknowledged() - writes.lost()) + " there";
        }

        private static String subject(ServiceProbe probe) {
            return "Service " + probe.service() + " (" + probe.call().method() + "): ";
        }
    }

    /** A replacement must go on with the files that hold its data, unless something else shows that it has got the data back. */
    static final class LostFiles implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            DataLoss loss = facts.data.files;
            Evidence evidence = facts.data.evidence(facts.round.checkPassed());
            Group group = facts.group;
            String excuse =
                    "If the program restores this data, verify that with --check. If the data is disposable, mark it with --cache.";
            loss.where(FileFate.LEFT_BEHIND)
                    .map(files -> "The data of " + group + " was left behind: its replacement started without " + files)
                    .ifPresent(text -> report.add(finding(DATA_LEFT_BEHIND, text, excuse, evidence)));
            loss.paths(FileFate.NOT_USED, FileFate.NAMED_AFTER_HOST)
                    .map(files ->
                            "The data of " + group + " is still there, but its replacement made new files beside it,"
                                    + " and does not use " + files)
                    .ifPresent(text -> report.add(finding(DATA_NOT_USED, text, excuse, evidence)));
            loss.paths(FileFate.SHRUNK)
                    .map(files -> "After its restart, " + group + " has less in " + files + " than before, or nothing")
                    .ifPresent(text -> report.add(
                            finding(DATA_SHRUNK, text, "If it only tidied up, show that with --check.", evidence)));
            loss.where(FileFate.NO_DATA)
                    .map(files -> "The replacement in " + group + " does not have " + files
                            + ". Nonet takes that for a log, a cache or a file that is written anew, and not for data.")
                    .ifPresent(text -> report.add(FindingType.OTHER_FILES, text));
        }

        private static Finding finding(FindingType type, String text, String excuse, Evidence evidence) {
            return switch (evidence) {
                case NONE -> type.finding(text + ". " + excuse);
                case CHECK_PASSED -> type.excused(text + ". Your check passed nevertheless.", Optional.empty());
                case RECORDS_ARE_THERE ->
                    type.excused(text + ". Your records were there nevertheless.", Optional.empty());
                case HAS_PEERS ->
                    FindingType.NOT_SHOWN.finding(
                            text
                                    + ". Nonet cannot tell whether its peers gave that back; show it with --records or --check.");
            };
        }
    }

    /** A job that mounts a volume means to keep data there. Records and the user's check know better whether it does. */
    static final class UnusedVolume implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.mayHaveLostData()) {
                return;
            }
            for (EmptyVolumes empty : facts.data.unexplainedVolumes()) {
                Origin task = facts.group.task(empty.task()).orElseThrow().origin();
                String text =
                        "The volume at " + Phrases.some(empty.paths()) + " of task " + empty.task() + " stayed empty";
                if (!empty.instead().isEmpty()) {
                    String instead = ". The task created " + Phrases.some(empty.instead())
                            + " instead, which each restart discards.";
                    report.add(UNUSED_VOLUME, task, text + instead);
                } else if (facts.data.hasLeftItsVolumes && !empty.isOnlyItsDisk()) {
                    report.add(
                            FindingType.STRANDED_VOLUME,
                            task,
                            "The volume at " + Phrases.some(empty.paths()) + " of task " + empty.task()
                                    + " is local to each client, and Nomad moved the group to another. Tie it to one client with a constraint. If your clients share that path, say so with --volume-on NAME=shared.");
                } else {
                    report.add(
                            EMPTY_VOLUME,
                            task,
                            text
                                    + ", so nothing shows that its data would be kept. Test that with --records or --check, or name what it need not keep with --cache.");
                }
            }
        }
    }

    /** A group saves something when it stops, and nothing shows that it keeps its data. */
    static final class WritesAtStop implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            GroupData data = facts.data;
            if (facts.mayHaveLostData()
                    && data.mayHaveState()
                    && !data.atStop.isEmpty()
                    && !data.isKept().orElse(false)) {
                String text = "When it is told to stop, " + facts.group + " writes " + Phrases.some(data.atStop)
                        + ". That suggests state in memory, which a crash loses and a second instance does not share. Test that with --records or --check, or name what it need not keep with --cache.";
                report.add(WRITES_AT_STOP, text);
            }
        }
    }

    /** An image declares a volume that the job does not mount, and nothing else tells of its data. */
    static final class UnmountedVolume implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            GroupData data = facts.data;
            boolean isOpen = data.isKept().isEmpty() && data.files.data().isEmpty();
            if (facts.mayHaveLostData() && data.mayHaveState() && isOpen && !data.unnamedVolumes.isEmpty()) {
                String text =
                        "An image of " + facts.group + " declares a volume at " + Phrases.some(data.unnamedVolumes)
                                + ", and the job mounts nothing there. Each new container starts without what the last one kept in it. ";
                Optional<IdleVolume> idle =
                        IdleVolume.in(facts.group, facts.seen.disks()).stream().findFirst();
                report.add(
                        UNMOUNTED_VOLUME,
                        idle.map(IdleVolume::origin).orElse(facts.origin()),
                        text + idle.map(own -> own.words() + ". Mount it there").orElse("Mount a volume")
                                + ", or mark the data as disposable with --cache.");
            }
        }
    }

    /** A group has started again, and has signs of data that Nonet cannot follow. It must follow the rules that know more about such a sign. */
    static final class UnprovenData implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            GroupData data = facts.data;
            if (!facts.mayHaveLostData()
                    || !data.mayHaveState()
                    || data.isKept().equals(Optional.of(false))
                    || report.hasGapOfData(facts.group)) {
                return;
            }
            boolean keepsSome =
                    data.isKept().isPresent() || data.written.stream().anyMatch(Traffic::hasAllRecords);
            // What one task has kept says nothing of the files of another.
            List<String> paths = (keepsSome
                            ? data.signsOfUnprovenTasks()
                            : Stream.concat(
                                    data.unnamedVolumes.stream(),
                                    data.files.paths(FileFate.MAYBE_LEFT_BEHIND, FileFate.MAYBE_NOT_USED).stream()))
                    .toList();
            if (!paths.isEmpty()) {
                report.add(
                        FindingType.DATA_NOT_CHECKED,
                        "Nothing shows that " + facts.group + " keeps its data (" + Phrases.some(paths)
                                + "). Test that with --records or --check, or name what it need not keep with --cache.");
            }
        }
    }
}
