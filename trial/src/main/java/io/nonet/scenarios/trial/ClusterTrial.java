package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.junit.Story;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.NomadConsulComparison;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Release;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a trial that runs on one cluster: starts the jobs and their clients, and takes disturbances until none is left. */
final class ClusterTrial {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTrial.class);
    /** For a service without a check to begin to listen. */
    private static final Duration TO_ANSWER = Duration.ofSeconds(30);

    /** Shorter texts occur in many that have nothing to do with them. */
    private static final int SHORTEST_SECRET = 8;

    private final Trial trial;
    private final Cluster cluster;
    private final Story story;
    private final Waits waits;
    private final long began;
    private final UnaryOperator<JobTried> recorder;
    /** The versions on which a failure needs a {@link Control}; empty if it needs none. */
    private final Optional<String> untested;

    private final List<JobTried> results = new ArrayList<>();
    /** Failures that wait for their control. */
    private final List<JobTried> suspected = new ArrayList<>();

    private List<String> missingServices = List.of();
    private Substitutes substitutes = Substitutes.NONE;

    /** The verdict of a trial that only starts its jobs, or could not go on, and why. */
    record Ending(Verdict verdict, String reason) {}

    /** @param recorder records a result, and returns it without secrets */
    ClusterTrial(Trial trial, Cluster cluster, UnaryOperator<JobTried> recorder) {
        this.recorder = recorder;
        this.untested = Release.untested(cluster.topology()).filter(any -> trial.hasControl);
        this.trial = trial;
        this.cluster = cluster;
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
        this.began = cluster.timeline().nanos();
    }

    Substitutes substitutes() {
        return substitutes;
    }

    /** The results so far. */
    List<JobTried> results() {
        return List.copyOf(results);
    }

    /**
     * Runs disturbances from a queue that other clusters share.
     *
     * @return why it ended early; empty if it did not
     * @throws JobFileException if a file or a choice of the user is wrong
     */
    Optional<Ending> run(Queue<Disturbance> queue) {
        try {
            // A service may repeat a body in its answer, which the run records.
            cluster.timeline()
                    .keepSecret(trial.requests.stream()
                            .map(ServiceRequest::body)
                            .filter(body -> body.length() >= SHORTEST_SECRET)
                            .toList());
            Jobs jobs = Jobs.plan(cluster, trial.files, trial.onlyStarts());
            substitutes = jobs.all.stream().map(job -> job.substitutes).reduce(Substitutes.NONE, Substitutes::and);
            List<Probe> probes = Probe.choose(jobs.groups(), trial.service, trial.requests);
            trial.through.ifPresent(balancer -> Edge.requireTags(balancer, probes));
            queue.removeIf(
                    disturbance -> !disturbance.appliesTo(jobs.groups()) || !disturbance.appliesTo(cluster.topology()));
            if (queue.isEmpty() && !trial.onlyStarts()) {
                return Optional.empty();
            }
            missingServices = jobs.missingServices(jobs.groups());
            missingServices.forEach(story::warn);
            Optional<Ending> ending;
            // Records each change of an allocation. Mismatches are not checked here, but by the scenario own-job.
            NomadConsulComparison comparison = NomadConsulComparison.watch(cluster);
            try (comparison) {
                ending = run(jobs, probes, queue);
            } catch (RuntimeException | AssertionError e) {
                ending = Optional.of(notTheJobsFault(e));
            }
            return afterControl(jobs, ending);
        } catch (RuntimeException | AssertionError e) {
            return Optional.of(notTheJobsFault(e));
        } finally {
            untested.ifPresent(versions -> publishSuspected(Control.notRun(versions, "the trial ended before")));
        }
    }

    private void publishSuspected(Control control) {
        suspected.stream().map(control::judge).forEach(this::publish);
        suspected.clear();
    }

    /** Runs one control for all failures that need it, and records them as they stand then. */
    private Optional<Ending> afterControl(Jobs jobs, Optional<Ending> ending) {
        boolean didNotStart =
                ending.filter(own -> own.verdict() == Verdict.FAILED).isPresent();
        if (untested.isEmpty() || (suspected.isEmpty() && !didNotStart)) {
            return ending;
        }
        List<Disturbance> failed = Stream.of(Disturbance.values())
                .filter(one -> suspected.stream()
                        .anyMatch(result -> result.disturbance().equals(one.label())))
                .toList();
        // A trial without a disturbance starts no job, so a control of the start gets the shortest.
        Control control = Control.run(
                jobs.all.stream().map(job -> job.running).toList(),
                untested.get(),
                didNotStart ? List.of(Disturbance.KILLED_TASK) : failed,
                trial.seed,
                trial.limits.hold());
        publishSuspected(control);
        return didNotStart ? ending.map(control::judge) : ending;
    }

    private Optional<Ending> run(Jobs jobs, List<Probe> chosen, Queue<Disturbance> queue) {
        Optional<Ending> failedStart = start(jobs);
        requireCompleteAnswers();
        if (failedStart.isPresent()) {
            return failedStart;
        }
        List<Probe> probes = chosen;
        if (new Mesh(cluster, jobs).isUsed()) {
            try (Clients clients = new Clients(cluster, jobs, probes.size(), node -> false)) {
                clients.awaitRelay(waits);
                probes = clients.awaitMesh(chosen, waits, trial.limits.requestTimeout());
            }
        }
        if (trial.onlyStarts()) {
            return Optional.of(new Ending(
                    Verdict.PASSED,
                    jobs.all.stream()
                            .map(job -> "Job " + job.id() + (job.isBatch() ? " is done." : " is healthy."))
                            .collect(Collectors.joining(" "))));
        }
        Disks disks = new Disks(cluster, jobs);
        Set<String> disturbed = ConcurrentHashMap.newKeySet();
        try (Clients clients = new Clients(cluster, jobs, probes.size(), disturbed::contains);
                ShortTimers timers = new ShortTimers(cluster)) {
            clients.awaitRelay(waits);
            clients.start(
                    trial.through.isPresent()
                            ? clients.through(trial.through.get(), probes, trial.limits.requestTimeout())
                            : probes,
                    trial.limits.requestTimeout());
            Map<String, InetSocketAddress> addresses = trial.check.isPresent() ? clients.forward() : Map.of();
            Setup setup = new Setup(
                    cluster,
                    jobs,
                    clients,
                    disks,
                    trial.limits,
                    trial.service,
                    trial.check,
                    addresses,
                    disturbed,
                    new ArrayList<>());
            stopProbesThatNeverSucceed(setup);
            boolean isBack = true;
            for (Disturbance next = queue.poll(); next != null; next = queue.poll()) {
                requireCompleteAnswers();
                if (next.needsShortTimers()) {
                    isBack = timers.apply(jobs, isBack);
                }
                isBack = run(setup, next, isBack);
            }
        }
        return Optional.empty();
    }

    private Optional<Ending> start(Jobs jobs) {
        try (ClusterWatch watch = new ClusterWatch(cluster, node -> false)) {
            return jobs.start(!trial.onlyStarts())
                    .map(problem -> new Ending(
                            missingServices.isEmpty() && watch.trouble().isEmpty()
                                    ? Verdict.FAILED
                                    : Verdict.INCONCLUSIVE,
                            withMissingServices(watch.trouble()
                                            .map(trouble -> ClusterWatch.excuse(trouble, problem))
                                            .orElse(problem))
                                    + new Mesh(cluster, jobs)
                                            .denied().stream().map("\n"::concat).collect(Collectors.joining())));
        }
    }

    /** A service may pass its checks and yet be closed to Nonet's clients: it speaks UDP, wants a certificate, or listens on loopback. */
    private void stopProbesThatNeverSucceed(Setup setup) {
        Supplier<List<Requests>> silent = () -> setup.requestsSince(0).stream()
                .filter(requests -> !requests.probe().isChosen()
                        && requests.probe().through().isEmpty()
                        && !requests.anySucceeded())
                .toList();
        waits.until(
                "each service has answered", TO_ANSWER.plus(trial.limits.requestTimeout()), () -> silent.get().stream()
                        .flatMap(requests -> requests.notWorking().stream())
                        .findFirst());
        for (Requests requests : silent.get()) {
            setup.clients().stop(requests.probe());
            story.warn("Service " + requests.probe().service()
                    + " is judged only by its health, since it never answered Nonet. "
                    + requests.notWorking().orElse("") + ".");
        }
    }

    /**
     * Runs one disturbance, and records a result for each job. Returns whether the jobs can take the next one as they are.
     *
     * @throws InconclusiveException if the jobs do not work even before the first one
     */
    private boolean run(Setup setup, Disturbance disturbance, boolean isBack) {
        Jobs jobs = setup.jobs();
        // The same victims, whichever cluster takes the disturbance.
        Round round = new Round(
                setup,
                disturbance,
                new Random(new SplittableRandom(trial.seed + disturbance.label().hashCode()).nextLong()));
        try {
            story.step("prepare the jobs for " + disturbance.label(), () -> {
                if (!isBack) {
                    restart(setup);
                }
                if (disturbance.needsDependencies() && setup.dependencies().isEmpty()) {
                    setup.dependencies().addAll(Dependency.watch(cluster, jobs, round::prepare));
                } else {
                    round.prepare();
                }
            });
        } catch (InconclusiveException | JobFileException e) {
            if (results.isEmpty() && suspected.isEmpty()) {
                throw e;
            }
            // The jobs had room before, so their files are not wrong.
            recordForAll(jobs, disturbance, notTheJobsFault(new InconclusiveException(Story.reason(e))));
            return false;
        }
        if (disturbance.needsDependencies() && setup.chosenDependencies().isEmpty()) {
            story.warn(
                    disturbance.label() + " is left out: no service of these jobs was called or looked up by another.");
            return true;
        }
        try {
            Outcome outcome = round.run();
            List<JobTried> verdicts = jobs.all.stream()
                    .map(job -> new Judge(setup, outcome, job).verdict(jobs.missingServices(job.groups)))
                    .toList();
            requireCompleteAnswers();
            verdicts.forEach(this::record);
            return !round.undo() && outcome.isBack();
        } catch (RuntimeException | AssertionError e) {
            recordForAll(jobs, disturbance, notTheJobsFault(e));
            round.undo();
            return false;
        }
    }

    /** The watches and clients of a trial pass over failed calls. If an answer lacked fields, what they saw proves nothing. */
    private void requireCompleteAnswers() {
        cluster.incompleteAnswerSince(began).ifPresent(ClientException::throwIfIncompleteAnswer);
    }

    private void restart(Setup setup) {
        story.await("wait until the cluster is ready", Polling.READY_AGAIN, () -> cluster.readiness()
                .recover(Polling.READY_AGAIN));
        setup.jobs().remove();
        setup.jobs().start(true).ifPresent(problem -> {
            throw new InconclusiveException("The jobs were started again after the last disturbance. " + problem);
        });
        setup.disks().read();
    }

    private void recordForAll(Jobs jobs, Disturbance disturbance, Ending ending) {
        for (Job job : jobs.all) {
            record(new JobTried(
                    disturbance.label(),
                    ending.verdict(),
                    ending.reason(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    Optional.of(new Details(job.id(), job.file, List.of(), List.of(), List.of(), List.of()))));
        }
    }

    private void record(JobTried result) {
        boolean canBeControlled =
                Disturbance.chosen(result.disturbance()).get(0).hasControl();
        if (untested.isPresent() && result.verdict() == Verdict.FAILED && canBeControlled) {
            story.step(result.disturbance() + ", " + Words.verdict(result) + "; a control follows", () -> {});
            suspected.add(result);
        } else {
            publish(result);
        }
    }

    private void publish(JobTried result) {
        JobTried withoutSecrets = recorder.apply(result);
        results.add(withoutSecrets);
        withoutSecrets.findings().stream()
                .filter(finding -> finding.id().equals("duplicate-name"))
                .forEach(finding -> story.warn(finding.text()));
    }

    /** The job's own failures are findings. So an exception is the fault of the cluster, of Nonet, or of the user's input. */
    private Ending notTheJobsFault(Throwable e) {
        Optional<String> incomplete = cluster.incompleteAnswerSince(began).map(Story::reason);
        if (incomplete.isPresent() && !Thread.currentThread().isInterrupted()) {
            // Whatever else went wrong may follow from it.
            return new Ending(
                    Verdict.INCONCLUSIVE, cluster.timeline().redaction().apply(incomplete.get()));
        }
        if (e instanceof JobFileException wrongInput) {
            throw wrongInput;
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InconclusiveException("interrupted");
        }
        LOG.debug("The trial shows nothing about the job", e);
        Verdict verdict = e instanceof Judged judged && judged.verdict() != Verdict.FAILED
                ? judged.verdict()
                : Verdict.INCONCLUSIVE;
        // The failure of another thread comes wrapped.
        Throwable own = e instanceof IllegalStateException ? requireNonNullElse(e.getCause(), e) : e;
        return new Ending(verdict, withMissingServices(Story.reason(own)));
    }

    private String withMissingServices(String reason) {
        return cluster.timeline()
                .redaction()
                .apply(Stream.concat(Stream.of(reason), missingServices.stream())
                        .collect(Collectors.joining("\n")));
    }
}
