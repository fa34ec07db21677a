package io.nonet.trial.internal.run;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
import java.util.function.Supplier;

/** Pairs each job with its old version, for a trial that tests the release from one to the other. */
public final class OldVersions {
    private OldVersions() {}

    /**
     * The jobs as they were, in the same order. One without an old version stays as it is.
     *
     * @throws JobFileException if an old version belongs to none of them, or Nomad could not update it
     */
    public static List<AdaptedJob> of(List<AdaptedJob> jobs, List<AdaptedJob> old) {
        for (AdaptedJob one : old) {
            AdaptedJob next = jobs.stream()
                    .filter(job -> name(job).equals(name(one)))
                    .findFirst()
                    .orElseThrow(() -> new JobFileException("--from: "
                            + one.file().name() + " has job " + name(one)
                            + ", but expected an old version of "
                            + Phrases.some(jobs.stream().map(OldVersions::name).toList())
                            + ". Nomad would run a job of another id or namespace beside it, not in its place."));
            if (!next.spec().type().equals(one.spec().type())) {
                throw new JobFileException("--from: job " + name(one) + " has the type "
                        + one.spec().type() + " in "
                        + one.file().name() + ", and " + next.spec().type() + " in "
                        + next.file().name()
                        + ". Nomad cannot update one to the other; stop the old job first.");
            }
        }
        return jobs.stream()
                .map(job -> old.stream()
                        .filter(one -> name(one).equals(name(job)))
                        .findFirst()
                        .orElse(job))
                .toList();
    }

    private static String name(AdaptedJob job) {
        JobSpec spec = job.spec();
        return spec.id() + (spec.namespace().equals("default") ? "" : " in namespace " + spec.namespace());
    }

    /** Does something with the old versions. An error of it says that it is theirs. */
    public static <T> T blamed(Supplier<T> work) {
        try {
            return work.get();
        } catch (JobFileException e) {
            throw unusable(String.valueOf(e.getMessage()));
        }
    }

    /** The error for a reason why they cannot run. */
    public static JobFileException unusable(String why) {
        return new JobFileException(
                "--from: the old version cannot be tried, which says nothing about the new one. " + why);
    }
}
