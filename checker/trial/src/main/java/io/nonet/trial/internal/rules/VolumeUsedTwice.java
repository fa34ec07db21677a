package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.VOLUME_USED_TWICE;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.round.GroupRecord;
import java.util.List;
import java.util.Set;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: records were lost while two copies
 * worked on one volume.
 */
final class VolumeUsedTwice implements Rule.OfStore<StoreFacts> {
    @Override
    public void check(StoreFacts store, Report report) {
        GroupFacts facts = store.owner();
        boolean sharesVolume =
                facts.group.block().volumes().stream().anyMatch(one -> !one.isReadOnly() && !one.isPerAllocation());
        List<String> clients =
                facts.seen.copies().map(GroupRecord.Copies::clients).orElse(List.of());
        if (store.hasLostRecords() && sharesVolume && Set.copyOf(clients).size() < clients.size()) {
            String text = " ran on one client at the same time, and so worked on the same volume.";
            report.add(VOLUME_USED_TWICE, "Two copies of " + facts.group + text);
            report.supersedes(SplitBrain.class, OneWriter.class, NoQuorum.class);
        }
    }
}
