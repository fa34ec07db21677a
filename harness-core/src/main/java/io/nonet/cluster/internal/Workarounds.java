package io.nonet.cluster.internal;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.List;

/**
 * Works around scheduler bugs of some Nomad versions, such as jobs that are not evaluated when a client returns. On other versions it makes
 * no call.
 */
public record Workarounds(Topology topology, NomadClient nomad) {
    /**
     * Stops what Nomad has left running of jobs that were stopped. Call it until they have ended: each call makes Nomad stop more groups,
     * but not surely all.
     */
    public void stopSkippedGroups(List<Allocation> ofStoppedJobs) {
        if (VersionFacts.STOPS_ONE_GROUP.holdsIn(topology)) {
            ofStoppedJobs.stream()
                    .filter(allocation -> allocation.desiredStatus().equals("run") && !allocation.isEnded())
                    .forEach(allocation -> nomad.allocations().stop(allocation.id()));
        }
    }

    /** Has Nomad evaluate the jobs that it skips when a client goes down, returns, or becomes eligible. That is a {@link Repair}. */
    public void evaluateSkippedJobs(Timeline timeline) {
        boolean skipsAny = VersionFacts.SKIPS_EVALUATIONS.holdsIn(topology);
        if (!skipsAny && !VersionFacts.SKIPS_SYSBATCH_EVALUATION.holdsIn(topology)) {
            return;
        }
        for (JobStub job : nomad.inNamespace("*").jobs().list()) {
            // An evaluation would make Nomad redo batch work that a drain has stopped.
            boolean isSkipped =
                    job.type().equals("sysbatch") || (skipsAny && !job.type().equals("batch"));
            NomadClient own = nomad.inNamespace(job.namespace());
            // A periodic or parameterized job has no allocations, and cannot be evaluated.
            if (isSkipped
                    && !job.stop()
                    && !own.jobs().history(job.id()).allocations().isEmpty()) {
                Repair.perform(
                        timeline,
                        "have Nomad evaluate job " + job.id(),
                        () -> own.jobs().evaluate(job.id()));
            }
        }
    }
}
