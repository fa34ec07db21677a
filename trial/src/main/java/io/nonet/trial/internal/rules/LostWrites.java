package io.nonet.trial.internal.rules;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.Collections;
import java.util.List;

/** Each instance of a store must have all records that it has acknowledged. */
final class LostWrites implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        List<String> services =
                facts.data.written.stream().map(some -> some.probe().service()).toList();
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
            boolean wasAway = probe.speaks(ServiceProbe.Protocol.WRITES)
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
}
