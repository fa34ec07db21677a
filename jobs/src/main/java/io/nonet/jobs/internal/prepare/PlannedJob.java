package io.nonet.jobs.internal.prepare;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import java.util.Map;

/**
 * A job that Nomad's plan can place in this cluster. Nothing has started yet.
 *
 * @param counts the number of allocations that each group will have
 * @param substitutes what runs in place of things that its file names
 * @param model what Nonet has read from the job
 */
public record PlannedJob(JobSpec spec, Map<String, Integer> counts, Substitutes substitutes, JobModel model) {

    public PlannedJob {
        requireNonNull(spec, "spec");
        counts = Map.copyOf(counts);
    }

    /** A job that runs as its file says. */
    public PlannedJob(JobSpec spec, Map<String, Integer> counts) {
        this(spec, counts, Substitutes.NONE, JobReader.read(spec));
    }

    /**
     * Checks that a job runs until it is stopped.
     *
     * @throws JobFileException for a batch job: it would not come back after a loss
     */
    public static void requireLongRunning(JobFile file, JobSpec spec) {
        if (spec.type().endsWith("batch")) {
            throw new JobFileException("%s: job %s has type %s and ends by itself; expected type service or system"
                            .formatted(file.name(), spec.id(), spec.type())
                    + "\n  What to do: test it with nonet try FILE");
        }
    }

    /** Whether the job does its work and ends, as batch jobs do. */
    public boolean endsByItself() {
        return spec.type().endsWith("batch");
    }

    /** The number of allocations over all groups. */
    public int count() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }
}
