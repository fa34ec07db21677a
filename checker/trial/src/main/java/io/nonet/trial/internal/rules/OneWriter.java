package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.ONE_WRITER;
import static io.nonet.trial.internal.round.DisturbanceEffect.CUTS_PEERS;

import io.nonet.trial.internal.facts.StoreFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a database depends on the one instance
 * that takes its writes.
 */
final class OneWriter implements Rule.OfStore<StoreFacts> {
    @Override
    public void check(StoreFacts store, Report report) {
        boolean hasFailed = store.lacksRecords() ? store.hasLostRecords() : store.wasAway();
        if (hasFailed && store.writes().hasOneWriter() && !store.owner().impact.has(CUTS_PEERS)) {
            String text = "Only one instance of service " + store.name()
                    + " takes writes, so nobody can write until it is back or another has taken over.";
            String loss = " The replicas copy it, and so drop what it lacks after a restart or a failover.";
            report.add(ONE_WRITER, text + (store.lacksRecords() ? loss : ""));
        }
    }
}
