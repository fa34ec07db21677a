package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.ClusterTrial.Ending;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs jobs, disturbs them in one way after another while clients send requests to their services, and tells whether they survive.
 *
 * <pre>{@code
 * TrialResult result = Trial.of(JobFile.read(Path.of("web.nomad")), JobFile.read(Path.of("api.nomad")))
 *         .against(Disturbance.DRAINED_CLIENT, Disturbance.LOST_CLIENT)
 *         .request("web GET /orders")
 *         .run(cluster);
 * result.requireSurvived();
 * }</pre>
 *
 * <p>Each method but {@code run} changes this trial and returns it. Not thread-safe. {@code docs/try.md} says what a verdict means.
 */
public final class Trial {
    private static final Duration LONGEST_TIME = Duration.ofHours(1);
    private static final Duration LONGEST_REQUEST = Duration.ofMinutes(2);
    /** For the threads of an interrupted trial to heal their faults. */
    private static final long STOP_SECONDS = 20;

    final List<JobFile> files;
    final List<ServiceRequest> requests = new ArrayList<>();
    Optional<String> service = Optional.empty();
    Optional<JobCheck> check = Optional.empty();
    Optional<Balancer> through = Optional.empty();
    Limits limits = Limits.DEFAULT;
    long seed;
    boolean hasControl = true;

    private List<Disturbance> disturbances = Disturbance.chosen("");

    private Trial(List<JobFile> files) {
        this.files = files;
    }

    /** A trial of jobs that run together, and are judged together. They start in the order in which they look each other up. */
    public static Trial of(JobFile... files) {
        return of(List.of(files));
    }

    /**
     * The same for a list.
     *
     * @throws IllegalArgumentException if it is empty
     */
    public static Trial of(List<JobFile> files) {
        if (files.isEmpty()) {
            throw new IllegalArgumentException("Expected at least one job file, found none");
        }
        return new Trial(List.copyOf(files));
    }

    /**
     * Chooses the disturbances; by default the seven that every job must expect. They run in the order of {@link Disturbance}. With none, the
     * trial passes once the jobs are healthy, or done if they are batch jobs.
     */
    public Trial against(Disturbance... chosen) {
        return against(List.of(chosen));
    }

    public Trial against(Collection<Disturbance> chosen) {
        disturbances = chosen.stream().distinct().sorted().toList();
        return this;
    }

    /** Aims the disturbances at the instances of one service, and sends only this one the request of its check. */
    public Trial service(String name) {
        service = Optional.of(name);
        return this;
    }

    /** Adds a request, which its service gets instead of that of its check; see {@link ServiceRequest#parse}. */
    public Trial request(String request) {
        return request(ServiceRequest.parse(request));
    }

    public Trial request(ServiceRequest request) {
        requests.add(requireNonNull(request, "request"));
        return this;
    }

    /**
     * How long a client waits for an answer; by default 3 s.
     *
     * @throws JobFileException unless it is more than zero, and at most 2 min
     */
    public Trial requestTimeout(Duration timeout) {
        require("--request-timeout", timeout, Duration.ofMillis(1), LONGEST_REQUEST);
        limits = new Limits(timeout, limits.hold(), limits.maxOutage());
        return this;
    }

    /**
     * Keeps each fault, and each drained client, this much longer.
     *
     * @throws JobFileException if it is more than an hour
     */
    public Trial hold(Duration time) {
        require("--hold", time, Duration.ZERO, LONGEST_TIME);
        limits = new Limits(limits.requestTimeout(), time, limits.maxOutage());
        return this;
    }

    /**
     * How long a service or a single instance may be down. Requests may fail while a single instance is, in any disturbance.
     *
     * @throws JobFileException if it is more than an hour
     */
    public Trial maxOutage(Duration time) {
        require("--max-outage", time, Duration.ZERO, LONGEST_TIME);
        limits = new Limits(limits.requestTimeout(), limits.hold(), Optional.of(time));
        return this;
    }

    /** Sets a check of your own. A run of it that takes longer than a minute is interrupted, and has failed. */
    public Trial check(JobCheck own) {
        check = Optional.of(own);
        return this;
    }

    /** Sends the requests of services with its tags through a real load balancer, as a browser would. Only for clusters on Docker. */
    public Trial through(Balancer balancer) {
        through = Optional.of(balancer);
        return this;
    }

    /** The seed by which tasks and clients are picked; by default 0. */
    public Trial seed(long value) {
        seed = value;
        return this;
    }

    /**
     * Blames the jobs without a control. Else a failure on a version that Nonet was never tested with counts only if a sound job of
     * Nonet's survives the same disturbance.
     */
    public Trial withoutControl() {
        hasControl = false;
        return this;
    }

    boolean onlyStarts() {
        return disturbances.isEmpty();
    }

    private static void require(String option, Duration time, Duration least, Duration most) {
        if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
            throw new JobFileException("%s: expected a time from %d ms to %d min, found %s"
                    .formatted(option, least.toMillis(), most.toMinutes(), Words.seconds(time)));
        }
    }

    /**
     * Runs the trial on a ready cluster, and records it on that cluster's timeline. Heals all its faults, and leaves the jobs running
     * unless a {@linkplain #withoutControl control} has replaced them. What goes wrong in the cluster makes the result inconclusive.
     *
     * @throws JobFileException if a file is wrong, the cluster cannot run its job, or the jobs have no service of a given name
     */
    public TrialResult run(Cluster cluster) {
        return run(List.of(cluster));
    }

    /**
     * The same on several clusters at once. Each runs all jobs, and takes the next disturbance when it is free. The timeline of the first
     * gets the results of all.
     */
    public TrialResult run(List<Cluster> clusters) {
        Queue<Disturbance> queue = new ConcurrentLinkedQueue<>(disturbances);
        List<ClusterTrial> parts = clusters.stream()
                .map(cluster -> new ClusterTrial(this, cluster, result -> cluster.timeline()
                        .record(result)
                        .observation()))
                .toList();
        List<Ending> endings =
                parts.size() == 1 ? parts.get(0).run(queue).stream().toList() : runAll(parts, queue);
        Timeline first = clusters.get(0).timeline();
        parts.stream().skip(1).flatMap(part -> part.results().stream()).forEach(first::record);
        TrialResult result = TrialResult.of(
                parts.stream().flatMap(part -> part.results().stream()).toList(),
                endings,
                clusters.stream()
                        .flatMap(cluster -> cluster.timeline().snapshot().values(Step.class).stream())
                        .filter(Step::isWarning)
                        .map(Step::description)
                        .toList(),
                parts.get(0).substitutes());
        if (!onlyStarts() && (result.survived() || result.verdict() == Verdict.FAILED)) {
            first.record(new Check(
                            "the job survived every disturbance that took effect",
                            result.survived(),
                            Optional.empty(),
                            Optional.of(result.reason()).filter(any -> !result.survived()),
                            Optional.empty())
                    .withId("job-survived"));
        }
        return result;
    }

    private static List<Ending> runAll(List<ClusterTrial> parts, Queue<Disturbance> queue) {
        ExecutorService threads = Executors.newFixedThreadPool(parts.size());
        try {
            CompletionService<Optional<Ending>> done = new ExecutorCompletionService<>(threads);
            parts.forEach(part -> {
                Future<Optional<Ending>> unused = done.submit(() -> part.run(queue));
            });
            List<Ending> endings = new ArrayList<>();
            for (int i = 0; i < parts.size(); i++) {
                done.take().get().ifPresent(endings::add);
            }
            return endings;
        } catch (ExecutionException e) {
            stop(threads);
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            stop(threads);
            Thread.currentThread().interrupt();
            throw new InconclusiveException("interrupted");
        } finally {
            threads.shutdown();
        }
    }

    private static void stop(ExecutorService threads) {
        threads.shutdownNow();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
