package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.UNMOUNTED_VOLUME;

import io.nonet.trial.internal.advice.IdleVolume;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: an image declares a volume that the
 * job does not mount, and nothing else tells of its data.
 */
final class UnmountedVolume implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        GroupData data = facts.data;
        boolean isOpen = data.isKept().isEmpty() && data.files.data().isEmpty();
        if (facts.mayHaveLostData() && data.mayHaveState() && isOpen && !data.unnamedVolumes.isEmpty()) {
            String text = "An image of " + facts.group + " declares a volume at " + Phrases.some(data.unnamedVolumes)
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
