package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.UNSHARED_DATA;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Writes;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: records are only in the instance that
 * got them, and are lost with it.
 */
final class UnsharedData implements Rule.OfStore<StoreFacts> {
    @Override
    public void check(StoreFacts store, Report report) {
        GroupFacts owner = store.owner();
        Writes writes = store.writes();
        boolean mayReplicate = writes.hasOneWriter()
                || owner.impact.has(DisturbanceEffect.CUTS_PEERS)
                || owner.round.record.members().hasPeers(owner.group);
        if (mayReplicate || !store.hasLostRecords() || writes.notEverywhere() == 0) {
            return;
        }
        List<String> unmounted = owner.data.unnamedVolumes;
        report.add(
                UNSHARED_DATA,
                "The instances of service " + store.name() + " share no data: " + writes.notEverywhere()
                        + (writes.lost() == 0 ? " records" : " of the records that are left")
                        + " are only in some of them."
                        + (unmounted.isEmpty()
                                ? ""
                                : " Nothing is mounted at " + Phrases.some(unmounted)
                                        + ", so each new container starts empty."));
    }
}
