package io.nonet.trial.internal.rules;

import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It checks that this holds: each instance of a database must
 * have all records that it has acknowledged.
 */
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
        if (writes.notRead().isPresent()) {
            return FindingType.NOT_SHOWN.finding(subject(probe) + "Nonet could not read its writes back: "
                    + writes.notRead().get() + ".");
        }
        boolean wasAway = probe.speaks(ServiceProbe.Protocol.WRITES)
                && !some.requests().failed().isEmpty();
        String away = wasAway
                ? " Nobody could write for " + Phrases.seconds(some.requests().silence()) + "."
                : "";
        return loss(probe, writes).orElseGet(() -> FindingType.WRITES.finding(counts(probe, writes) + "." + away));
    }

    /** Empty if no record was found missing. */
    static Optional<Finding> loss(ServiceProbe probe, Writes writes) {
        if (writes.lost() > 0) {
            String ifCache = writes.looksLikeACache()
                    ? " It is set up like a cache; if it is one, say so with --cache " + probe.service() + "."
                    : "";
            return Optional.of(
                    FindingType.WRITES_LOST.finding(counts(probe, writes) + ", " + writes.lost() + " lost." + ifCache));
        }
        if (writes.notEverywhere() > 0) {
            return Optional.of(
                    FindingType.RECORDS_SPLIT.finding(counts(probe, writes) + ", but " + writes.notEverywhere()
                            + " only in some of its instances. A caller that asks another does not find them."));
        }
        return Optional.empty();
    }

    private static String counts(ServiceProbe probe, Writes writes) {
        return subject(probe) + Phrases.count(writes.acknowledged(), "write") + " acknowledged, "
                + (writes.acknowledged() - writes.lost()) + " there";
    }

    private static String subject(ServiceProbe probe) {
        return "Service " + probe.service() + " (" + probe.call().method() + "): ";
    }
}
