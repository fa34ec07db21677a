package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STALE_REPLICA;

import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.round.ServiceProbe;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a replica lacks records that its
 * primary has.
 */
final class StaleReplica implements Rule.OfStore<StoreFacts> {
    @Override
    public void check(StoreFacts store, Report report) {
        String product = store.service().probe.call().method();
        boolean havePrimariesAll = store.owner().round.record.traffic().stream()
                .filter(other -> other.probe().speaks(ServiceProbe.Protocol.WRITES))
                .filter(other -> other.probe().call().method().equals(product))
                .allMatch(primary -> primary.writes().isEmpty() || primary.hasAllRecords());
        if (store.isReplica() && store.lacksRecords() && havePrimariesAll) {
            String text = " is a replica, and has stopped copying: its primary has the records that it lacks.";
            report.add(STALE_REPLICA, "Service " + store.name() + text);
        }
    }
}
