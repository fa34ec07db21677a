package io.nonet.trial.internal.run;

import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.observe.Redaction;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RecordRequests;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.suspect.Suspicions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All that a user chooses for a trial, whether by options, in {@code nonet.yaml} or by a {@code Trial}, which says what each means.
 *
 * @param oldFiles the old versions of some of the jobs, from which they are released
 * @param foundInFolder the names of the files that nobody has named. A batch job among them is left out without harm to the verdict
 * @param hasRequestTimeout whether the user has set that limit; else a slow service may get a longer one
 * @param secrets texts that the run hides besides the values of its jobs
 * @param writes whether databases and brokers get numbered records
 * @param change of the agents, if the trial is its rehearsal
 */
public record TrialRequest(
        List<JobFile> files,
        List<JobFile> oldFiles,
        Set<String> foundInFolder,
        Selection selection,
        List<ServiceRequest> requests,
        List<RecordRequests> records,
        Optional<String> service,
        Optional<JobCheck> check,
        Optional<Balancer> through,
        Limits limits,
        boolean hasRequestTimeout,
        Hidden<List<String>> secrets,
        long seed,
        boolean hasControl,
        boolean writes,
        Optional<PlannedChange> change) {
    public TrialRequest {
        files = List.copyOf(files);
        oldFiles = List.copyOf(oldFiles);
        foundInFolder = Set.copyOf(foundInFolder);
        requests = List.copyOf(requests);
        records = List.copyOf(records);
    }

    /** Returns a copy for other texts of its files, and some of its disturbances. */
    public TrialRequest with(List<JobFile> copies, Selection some) {
        boolean releases = !oldFiles.isEmpty() && some.all().stream().anyMatch(Selection.OF_RELEASE::contains);
        return new TrialRequest(
                copies,
                releases ? oldFiles : List.of(),
                foundInFolder,
                releases ? some.withRelease() : some,
                requests,
                records,
                service,
                check,
                through,
                limits,
                hasRequestTimeout,
                secrets,
                seed,
                hasControl,
                writes,
                change);
    }

    /** Returns a copy with a change of the agents in place of the disturbances. */
    public TrialRequest rehearsing(PlannedChange planned) {
        Selection rounds = new Selection(Selection.OF_CHANGE, Set.of(Disturbance.CHANGE));
        return new TrialRequest(
                files,
                List.of(),
                foundInFolder,
                rounds,
                requests,
                records,
                service,
                check,
                through,
                limits,
                hasRequestTimeout,
                secrets,
                seed,
                false,
                writes,
                Optional.of(planned));
    }

    /** One that only starts its jobs. */
    public TrialRequest withoutDisturbances() {
        return new Builder(files).selection(Selection.of(List.of())).seed(seed).build();
    }

    public boolean onlyStarts() {
        return selection.all().isEmpty();
    }

    /** Finds those that this trial would test, with the images that the user's engine has. */
    public Suspicions suspicions() {
        return new Suspicions(limits, onlyStarts(), TaskImages::config);
    }

    /** A text without the values that the user has given. */
    public String withoutSecrets(String text) {
        String hidden = Redaction.of(secrets.get()).apply(text);
        for (JobFile file : files) {
            hidden = GivenValues.hide(file, hidden);
        }
        return hidden;
    }

    /** Returns the bodies of all the user's requests. They may be secret. */
    List<String> bodies() {
        return Stream.concat(requests.stream(), records.stream().flatMap(both -> Stream.of(both.write(), both.read())))
                .map(ServiceRequest::body)
                .toList();
    }

    /**
     * The probe of the service that gets each kind of records.
     *
     * @param sent those that are chosen for these groups
     * @throws JobFileException if the groups have no such service, or two are for one
     */
    Map<ServiceProbe, RecordRequests> recordsByProbe(List<ServiceProbe> sent, List<Group> groups) {
        List<ServiceProbe> ofChecks = ServiceProbe.ofChecks(groups);
        Map<ServiceProbe, RecordRequests> byProbe = new LinkedHashMap<>();
        for (RecordRequests both : records) {
            ServiceProbe meant = ServiceProbe.meantBy("--records", both.write(), service, ofChecks);
            ServiceProbe probe = sent.stream()
                    .filter(one -> one.service().equals(meant.service()))
                    .findFirst()
                    .orElse(meant);
            if (byProbe.put(probe, both) != null) {
                throw new JobFileException(
                        "--records: expected once for each service, found twice for " + probe.service());
            }
        }
        return byProbe;
    }

    /** Throws a {@link JobFileException} if a cache is neither a path nor a service of these jobs. */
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

    /** The options that were given, and do nothing since the jobs are only started. */
    List<String> idleOptions() {
        return !onlyStarts()
                ? List.of()
                : Stream.of(
                                check.map(any -> "--check"),
                                requests.stream().findAny().map(any -> "--request"),
                                records.stream().findAny().map(any -> "--records"),
                                through.map(any -> "--through"))
                        .flatMap(Optional::stream)
                        .toList();
    }

    /** Its methods throw a {@link JobFileException} for a value that is wrong for any job. Not thread-safe. */
    public static final class Builder {
        private static final Duration LONGEST_TIME = Duration.ofHours(1);
        private static final Duration LONGEST_REQUEST = Duration.ofMinutes(2);

        private final List<JobFile> files;
        private final List<ServiceRequest> requests = new ArrayList<>();
        private final List<RecordRequests> records = new ArrayList<>();
        private final Set<String> caches = new HashSet<>();
        private List<JobFile> oldFiles = List.of();
        private Set<String> foundInFolder = Set.of();
        private Selection selection = Selection.USUAL;
        private Optional<String> service = Optional.empty();
        private Optional<JobCheck> check = Optional.empty();
        private Optional<Balancer> through = Optional.empty();
        private Optional<Duration> requestTimeout = Optional.empty();
        private Optional<Duration> maxOutage = Optional.empty();
        private Duration hold = Duration.ZERO;
        private List<String> secrets = List.of();
        private long seed;
        private boolean hasControl = true;
        private boolean retries;
        private boolean recovery;
        private boolean writes = true;

        public Builder(List<JobFile> files) {
            this.files = List.copyOf(files);
        }

        public Builder oldFiles(List<JobFile> value) {
            oldFiles = List.copyOf(value);
            return this;
        }

        public Builder foundInFolder(Set<String> value) {
            foundInFolder = value;
            return this;
        }

        public Builder selection(Selection value) {
            selection = value;
            return this;
        }

        public Builder service(String value) {
            service = Optional.of(value);
            return this;
        }

        public Builder check(JobCheck value) {
            check = Optional.of(value);
            return this;
        }

        public Builder through(Balancer value) {
            through = Optional.of(value);
            return this;
        }

        public Builder requestTimeout(Duration value) {
            requestTimeout = Optional.of(within("--request-timeout", value, Duration.ofMillis(1), LONGEST_REQUEST));
            return this;
        }

        public Builder maxOutage(Duration value) {
            maxOutage = Optional.of(within("--max-outage", value, Duration.ZERO, LONGEST_TIME));
            return this;
        }

        public Builder hold(Duration value) {
            hold = within("--hold", value, Duration.ZERO, LONGEST_TIME);
            return this;
        }

        public Builder secrets(List<String> value) {
            secrets = List.copyOf(value);
            return this;
        }

        public Builder seed(long value) {
            seed = value;
            return this;
        }

        public Builder hasControl(boolean value) {
            hasControl = value;
            return this;
        }

        public Builder writes(boolean value) {
            writes = value;
            return this;
        }

        public Builder recovery(boolean value) {
            recovery = value;
            return this;
        }

        public Builder retries(boolean value) {
            retries = value;
            return this;
        }

        public Builder request(ServiceRequest request) {
            requests.add(request);
            return this;
        }

        public Builder records(RecordRequests value) {
            records.add(value);
            return this;
        }

        public Builder cache(String serviceOrPath) {
            if (serviceOrPath.isBlank()) {
                throw new JobFileException("--cache: expected the name of a service, or a path in a task, found none");
            }
            caches.add(serviceOrPath);
            return this;
        }

        public TrialRequest build() {
            return new TrialRequest(
                    files,
                    oldFiles,
                    foundInFolder,
                    oldFiles.isEmpty() ? selection : selection.withRelease(),
                    requests,
                    records,
                    service,
                    check,
                    through,
                    new Limits(
                            requestTimeout.orElse(Limits.DEFAULT.requestTimeout()),
                            hold,
                            maxOutage,
                            caches,
                            retries,
                            recovery),
                    requestTimeout.isPresent(),
                    Hidden.of(secrets),
                    seed,
                    hasControl,
                    writes,
                    Optional.empty());
        }

        private static Duration within(String option, Duration time, Duration least, Duration most) {
            if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
                throw new JobFileException("%s: expected a time from %d ms to %d min, found %s"
                        .formatted(option, least.toMillis(), most.toMinutes(), Phrases.seconds(time)));
            }
            return time;
        }
    }
}
