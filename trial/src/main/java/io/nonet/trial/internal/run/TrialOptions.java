package io.nonet.trial.internal.run;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** All that a user chooses for a trial. {@link Trial} says what each means. Not thread-safe. */
public final class TrialOptions {
    private static final Duration LONGEST_TIME = Duration.ofHours(1);

    private static final Duration LONGEST_REQUEST = Duration.ofMinutes(2);

    public final List<JobFile> files;
    /** The jobs of these files in their order, if they were read before, with the cluster's version of Nomad. */
    public Optional<List<AdaptedJob>> read = Optional.empty();
    /** The old versions of some of the jobs; {@link #selection} says whether they are released. */
    public List<JobFile> oldFiles = List.of();

    /** Their jobs, if they were read before. */
    public Optional<List<AdaptedJob>> oldRead = Optional.empty();

    /** The names of the files that were only found in a folder. A batch job among them is left out without harm to the verdict. */
    public Set<String> foundInFolder = Set.of();

    public Selection selection = Selection.USUAL;
    public final List<ServiceRequest> requests = new ArrayList<>();
    public Optional<String> service = Optional.empty();
    public Optional<JobCheck> check = Optional.empty();
    public Optional<Balancer> through = Optional.empty();
    /** Those that share a round, and get their own only if a job notices that. */
    public List<Disturbance> together = List.of();

    /** Texts that the run hides besides the values of its jobs. */
    public List<String> secrets = List.of();

    public long seed;
    public boolean hasControl = true;
    /** Whether data that is left behind counts against a job. */
    public boolean looksAtFiles = true;

    /** Whether databases and brokers get numbered records. */
    public boolean writes = true;

    private Limits limits = Limits.DEFAULT;
    private boolean hasRequestTimeout;

    public TrialOptions(List<JobFile> files) {
        this.files = List.copyOf(files);
    }

    public Limits limits() {
        return limits;
    }

    public void requestTimeout(Duration timeout) {
        require("--request-timeout", timeout, Duration.ofMillis(1), LONGEST_REQUEST);
        limits = limits.withRequestTimeout(timeout);
        hasRequestTimeout = true;
    }

    public void hold(Duration time) {
        require("--hold", time, Duration.ZERO, LONGEST_TIME);
        limits = new Limits(limits.requestTimeout(), time, limits.maxOutage(), limits.caches());
    }

    public void maxOutage(Duration time) {
        require("--max-outage", time, Duration.ZERO, LONGEST_TIME);
        limits = new Limits(limits.requestTimeout(), limits.hold(), Optional.of(time), limits.caches());
    }

    public void cache(String serviceOrPath) {
        if (serviceOrPath.isBlank()) {
            throw new JobFileException("--cache: expected the name of a service, or a path in a task, found none");
        }
        Set<String> caches = new HashSet<>(limits.caches());
        caches.add(serviceOrPath);
        limits = new Limits(limits.requestTimeout(), limits.hold(), limits.maxOutage(), caches);
    }

    /** The user's limit for a request; empty if a slow service may get a longer one than usual. */
    Optional<Duration> givenRequestTimeout() {
        return Optional.of(limits.requestTimeout()).filter(any -> hasRequestTimeout);
    }

    /**
     * Checks the caches.
     *
     * @throws JobFileException if one is neither a path nor a service of these jobs
     */
    public void requireCachesIn(List<AdaptedJob> jobs) {
        List<String> services = jobs.stream()
                .flatMap(job -> job.model().lastingServices().stream().map(ServiceBlock::name))
                .distinct()
                .toList();
        for (String cache : limits.caches()) {
            if (!Limits.isPath(cache) && !services.contains(cache)) {
                throw new JobFileException("--cache: expected a path in a task, such as /var/cache/app, or a service ("
                        + (services.isEmpty() ? "there is none" : String.join(", ", services)) + "), found " + cache);
            }
        }
    }

    public boolean onlyStarts() {
        return selection.all().isEmpty();
    }

    /** The options that were given, and do nothing since the jobs are only started. */
    public List<String> idleOptions() {
        return !onlyStarts()
                ? List.of()
                : Stream.of(
                                check.map(any -> "--check"),
                                requests.stream().findAny().map(any -> "--request"),
                                through.map(any -> "--through"))
                        .flatMap(Optional::stream)
                        .toList();
    }

    private static void require(String option, Duration time, Duration least, Duration most) {
        if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
            throw new JobFileException("%s: expected a time from %d ms to %d min, found %s"
                    .formatted(option, least.toMillis(), most.toMinutes(), Phrases.seconds(time)));
        }
    }
}
