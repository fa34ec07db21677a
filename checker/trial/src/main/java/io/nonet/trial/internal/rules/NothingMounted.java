package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a group that has lost records mounts
 * nothing at a volume of its image. It follows the other causes of a loss in {@link Rules}, since some of them tell that already.
 */
final class NothingMounted implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        List<String> paths = facts.data.unnamedVolumes;
        boolean hasLostSome = StoreFacts.of(facts).stream()
                .anyMatch(store -> store.hasLostRecords() && store.writes().lost() > 0);
        boolean gotNewContainer =
                facts.events.have(EventType.STARTED) && !facts.impact.has(DisturbanceEffect.CUTS_PEERS);
        boolean isTold =
                report.has(UnsharedData.class) || report.has(NoLastingStorage.class) || report.has(MovedMount.class);
        if (hasLostSome && gotNewContainer && !paths.isEmpty() && !isTold) {
            report.add(
                    FindingType.NOTHING_MOUNTED,
                    "An image of " + facts.group + " declares a volume at " + Phrases.some(paths)
                            + ". Nothing is mounted there, so each new container starts empty.");
        }
    }
}
