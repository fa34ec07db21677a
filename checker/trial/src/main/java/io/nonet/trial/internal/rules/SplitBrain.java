package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.SPLIT_BRAIN;
import static io.nonet.trial.internal.round.DisturbanceEffect.CUTS_PEERS;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.StoreFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a writer that was cut off from its
 * peers has acknowledged writes.
 */
final class SplitBrain implements Rule.OfStore<StoreFacts> {
    @Override
    public void check(StoreFacts store, Report report) {
        boolean wasCutOff =
                store.writes().hasOneWriter() && store.owner().impact.has(CUTS_PEERS);
        if (wasCutOff && store.hasLostRecords() && !store.owner().events.have(EventType.EXIT)) {
            String text = "No task of " + store.owner().group + " ended, so its members dropped these writes"
                    + " when they met again. One of them had acknowledged writes without its peers.";
            report.add(SPLIT_BRAIN, text);
        }
    }
}
