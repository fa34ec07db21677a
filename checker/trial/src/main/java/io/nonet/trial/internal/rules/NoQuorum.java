package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NO_QUORUM;

import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.round.RoundRecord;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: both members of a database take
 * writes, but only while they are together.
 */
final class NoQuorum implements Rule.OfStore<StoreFacts> {
    @Override
    public void check(StoreFacts store, Report report) {
        RoundRecord round = store.owner().round.record;
        boolean isPair = !store.isReplica()
                && !store.writes().hasOneWriter()
                && !store.service().probe.isChosen()
                && round.instances(store.service().probe) == 2
                && round.members().hasPeers(store.owner().group);
        if (isPair
                && store.wasAway()
                && round.limits().isTooLong(store.service().requests.silence())) {
            String text = " has two members, and took no writes without one of them. A majority of two is both.";
            report.add(NO_QUORUM, "Service " + store.name() + text);
        }
    }
}
