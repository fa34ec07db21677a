package io.nonet.trial.internal.observe;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ClientException;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.WorkLaunch;
import io.nonet.trial.internal.round.JobObservation.Launches;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the launches that the schedules of periodic jobs have during a round, as Nomad computes them, and those that it makes. */
public final class LaunchWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Map<TrialJob, Set<Instant>> announced = new HashMap<>();
    private final Map<TrialJob, Set<String>> earlier = new HashMap<>();
    private final RepeatedWork polling;

    public LaunchWatch(TrialJobs jobs) {
        jobs.all.stream().filter(job -> job.model.periodic().isPresent()).forEach(job -> {
            announced.put(job, ConcurrentHashMap.newKeySet());
            earlier.put(job, WorkLaunch.launches(job));
        });
        this.polling =
                RepeatedWork.start(PAUSE, List.of(() -> announced.keySet().forEach(this::look)));
    }

    private void look(TrialJob job) {
        try {
            job.nextLaunch().ifPresent(requireNonNull(announced.get(job))::add);
        } catch (ClientException e) {
            // Nomad has no leader. It has announced the next launch before.
        }
    }

    /** Empty for other jobs. */
    public Optional<Launches> of(TrialJob job) {
        return job.model.periodic().map(periodic -> {
            // The last that was announced is not due yet.
            int due = Math.max(0, requireNonNull(announced.get(job)).size() - 1);
            Set<String> made = new HashSet<>(WorkLaunch.launches(job));
            made.removeAll(requireNonNull(earlier.get(job)));
            return new Launches(due, made.size(), periodic.prohibitsOverlap());
        });
    }

    @Override
    public void close() {
        polling.close();
    }
}
