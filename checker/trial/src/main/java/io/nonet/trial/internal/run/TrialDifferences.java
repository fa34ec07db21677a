package io.nonet.trial.internal.run;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.refusals.Refusals;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the ways in which a trial's clusters differ from a stock install in order to provide what the jobs need. The verdict lists each as
 * an assumption. Thread-safe.
 */
final class TrialDifferences {
    private final Set<KnownDifference> ofAnyResult = EnumSet.noneOf(KnownDifference.class);
    private final Set<KnownDifference> ofAPass = EnumSet.noneOf(KnownDifference.class);

    /** Looks for what a stock client would refuse. */
    synchronized void addJob(JobSpec job) {
        if (uses(JobReader.read(job).tasks(), "raw_exec")) {
            ofAPass.add(KnownDifference.RAW_EXEC);
        }
        if (Refusals.needsDockerVolumes(job)) {
            ofAPass.add(KnownDifference.BIND_MOUNTS);
        }
    }

    /** @param results one for each job of the round, in their order */
    synchronized void addRound(RoundRecord round, List<JobTried> results) {
        for (int i = 0; i < results.size(); i++) {
            JobTried result = results.get(i);
            List<GroupRecord> groups = round.jobs().get(i).groups();
            if (groups.stream().anyMatch(seen -> hadOutage(round, seen, result) && neededImageElsewhere(seen))) {
                ofAnyResult.add(KnownDifference.IMAGE_PULL);
            }
        }
    }

    synchronized Set<KnownDifference> bearingOn(Verdict verdict) {
        Set<KnownDifference> all = EnumSet.copyOf(ofAnyResult);
        if (verdict == Verdict.PASSED) {
            all.addAll(ofAPass);
        }
        return all;
    }

    /** Requests that fail while another instance answers are no outage. */
    private static boolean hadOutage(RoundRecord round, GroupRecord seen, JobTried result) {
        return !seen.group().isBatch()
                && round.downtime(seen).isPresent()
                && (seen.down().isPresent() || round.isSingle(seen.group()) || FindingType.OUTAGE.isIn(result));
    }

    private static boolean neededImageElsewhere(GroupRecord seen) {
        return uses(seen.group().block().tasks(), "docker")
                && !GroupRecord.clients(seen.before()).containsAll(GroupRecord.clients(seen.seen()));
    }

    private static boolean uses(List<TaskBlock> tasks, String driver) {
        return tasks.stream().anyMatch(task -> task.driver().equals(driver));
    }
}
