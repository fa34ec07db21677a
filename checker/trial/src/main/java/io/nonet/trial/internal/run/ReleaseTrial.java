package io.nonet.trial.internal.run;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.jobs.AppArmorProfiles;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a trial that starts the old versions of the jobs, rolls out the new ones, and goes back.
 *
 * <p>Several jobs are released in the order of their files, and those after a failed rollout are inconclusive. Only the services that both
 * versions have get requests. If the versions check a service differently, it gets only connections, unless the user gives a request.
 */
record ReleaseTrial(RunningCluster cluster, DisturbanceQueue queue, JobsUnderLoad load) {
    /**
     * Returns the jobs, which still run.
     *
     * @param chosen what clients send to the new versions
     * @throws JobFileException if the old versions do not start
     * @throws InconclusiveException if they do not work, or the cluster kept them from starting
     */
    TrialJobs run(List<AdaptedJob> old, TrialJobs next, List<ServiceProbe> chosen) {
        TrialJobs jobs = OldVersions.blamed(() -> TrialJobs.plan(cluster, old)).followedBy(next);
        Optional<Ending> failedStart;
        try {
            failedStart = load.run(jobs, forBothVersions(chosen, jobs), rounds -> rounds.release(queue));
        } catch (InconclusiveException e) {
            throw new InconclusiveException(
                    "The old version does not work, which says nothing about the new one. " + FailureWords.reason(e));
        }
        failedStart.ifPresent(ending -> {
            new AppArmorProfiles(cluster, cluster.machines()).requireNoneToBlame(jobs, ending.reason());
            JobFileException refusal = OldVersions.unusable(ending.reason());
            throw load.hadTrouble() ? new InconclusiveException(FailureWords.reason(refusal)) : refusal;
        });
        return jobs;
    }

    private List<ServiceProbe> forBothVersions(List<ServiceProbe> chosen, TrialJobs old) {
        List<ServiceProbe> ofOld = ServiceProbe.ofChecks(old.groups());
        List<ServiceProbe> probes = new ArrayList<>();
        chosen.forEach(probe -> probe.alsoFor(ofOld).ifPresent(ofBoth -> {
            probes.add(ofBoth);
            if (!ofBoth.call().equals(probe.call())) {
                Notes.notCovered(
                        cluster.timeline(),
                        "The two versions check service " + probe.service()
                                + " differently, so Nonet only connects to it during the release. Name a request that both answer with --request.");
            }
        }));
        return probes;
    }
}
