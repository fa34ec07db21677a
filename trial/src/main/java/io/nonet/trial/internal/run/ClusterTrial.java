package io.nonet.trial.internal.run;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.values.SecretValues;
import io.nonet.junit.Story;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.NomadConsulComparison;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.disturb.Disturber;
import io.nonet.trial.internal.disturb.Setup;
import io.nonet.trial.internal.disturb.ShortTimers;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.ClusterWatch;
import io.nonet.trial.internal.observe.Dependency;
import io.nonet.trial.internal.observe.Disks;
import io.nonet.trial.internal.observe.HostLoad;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.traffic.Clients;
import io.nonet.trial.internal.traffic.Edge;
import io.nonet.trial.internal.traffic.Mesh;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final TrialOptions options;
    private final Agenda agenda;
    private final Cluster cluster;
    private final Story story;
    private final Waits waits;
    private final long began;
    private final ResultLog log;

    private boolean hasDisturbed;

    private List<String> missingServices = List.of();
    private Substitutes substitutes = Substitutes.NONE;

    /** @param recorder records a result, and returns it without secrets */
    ClusterTrial(TrialOptions options, Agenda agenda, Cluster cluster, UnaryOperator<JobTried> recorder) {
        this.options = options;
        this.agenda = agenda;
        this.log = new ResultLog(options, agenda, cluster, recorder);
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
        return log.results();
    }

    /**
     * Runs disturbances of the agenda, which other clusters share.
     *
     * @return why it ended early; empty if it did not
     * @throws JobFileException if a file or a choice of the user is wrong
     */
    Optional<Ending> run() {
        try {
            // A service may repeat a body in its answer, which the run records.
            cluster.timeline()
                    .keepSecret(SecretValues.toHide(
                            options.requests.stream().map(ServiceRequest::body).toList()));
            List<AdaptedJob> read = read();
            options.requireCachesIn(read);
            TrialJobs jobs = TrialJobs.plan(cluster, read);
            substitutes = jobs.all.stream().map(job -> job.substitutes).reduce(Substitutes.NONE, Substitutes::and);
            List<ServiceProbe> probes = ServiceProbe.choose(jobs.groups(), options.service, options.requests);

            options.through.ifPresent(balancer -> Edge.requireTags(balancer, probes));
            TrialPlan plan = TrialPlan.of(options.selection, cluster.topology(), jobs.groups());
            plan.lacks()
                    .ifPresent(lacks -> story.warn("Left out, since the cluster has too few nodes: " + lacks + "."));
            plan.skips().stream()
                    .filter(skip -> agenda.take(skip.disturbance()))
                    .forEach(skip -> log.skip(jobs, skip));
            if (agenda.isEmpty() && !options.onlyStarts()) {
                return Optional.empty();
            }
            missingServices = jobs.missingServices(jobs.groups());
            missingServices.forEach(story::warn);
            Optional<Ending> ending;
            // Records each change of an allocation. Whether Nomad and Consul agree is not the job's concern.
            NomadConsulComparison comparison = NomadConsulComparison.watch(cluster);
            try {
                ending = run(jobs, probes);
            } catch (RuntimeException | AssertionError e) {
                ending = Optional.of(notTheJobsFault(e));
            } finally {
                CleanUp.run(story, "stop watching the allocations", comparison::close);
            }
            return log.afterControl(jobs, ending);
        } catch (RuntimeException | AssertionError e) {
            return Optional.of(notTheJobsFault(e));
        } finally {
            log.end();
        }
    }

    /** The jobs to run. Those that end by themselves cannot be disturbed. */
    private List<AdaptedJob> read() {
        List<AdaptedJob> all = options.read.orElseGet(() -> JobFile.together(options.files).stream()
                .map(file -> story.step(
                        "read job file " + file.name(), () -> AdaptedJob.of(file, one -> one.parse(cluster))))
                .toList());
        List<AdaptedJob> batch = all.stream()
                .filter(job -> !options.onlyStarts() && JobModel.of(job.spec()).isBatch())
                .toList();
        if (batch.size() == all.size()) {
            PlannedJob.requireLongRunning(all.get(0).file(), all.get(0).spec());
        }
        for (AdaptedJob job : batch) {
            String name = job.file().name();
            story.warn(name + " is left out: its job ends by itself. Test it with --against none.");
            if (!options.foundInFolder.contains(name)) {
                agenda.notDone(
                        name + " was not tried, since its job ends by itself. Leave it out, or name its folder.");
            }
        }
        return all.stream().filter(job -> !batch.contains(job)).toList();
    }

    private Optional<Ending> run(TrialJobs jobs, List<ServiceProbe> chosen) {
        Optional<Ending> failedStart = start(jobs);
        requireCompleteAnswers();
        if (failedStart.isPresent()) {
            return failedStart;
        }
        List<ServiceProbe> probes = chosen;
        if (new Mesh(cluster, jobs).isUsed()) {
            Clients clients = new Clients(cluster, jobs, node -> false);
            try {
                probes = clients.awaitMesh(chosen, waits, options.limits().requestTimeout());
            } finally {
                CleanUp.run(story, "stop the clients", clients::close);
            }
        }
        if (options.onlyStarts()) {
            return Optional.of(new Ending(
                    Verdict.PASSED,
                    jobs.all.stream()
                            .map(job -> "Job " + job.id() + (job.isBatch() ? " is done." : " is healthy."))
                            .map(cluster.timeline().redaction()::apply)
                            .collect(Collectors.joining(" "))));
        }
        Disks disks = new Disks(cluster, jobs, options.looksAtFiles);
        Set<String> disturbed = ConcurrentHashMap.newKeySet();
        Clients clients = new Clients(cluster, jobs, disturbed::contains);
        try {
            Duration timeout = options.limits().requestTimeout();
            Limits limits = options.limits()
                    .withRequestTimeout(clients.start(
                            options.through.isPresent()
                                    ? clients.through(options.through.get(), probes, timeout)
                                    : probes,
                            options.givenRequestTimeout()));
            clients.pastTheBalancer()
                    .forEach(service -> agenda.notDone("Service " + service + " was not asked through "
                            + options.through.orElseThrow().label()
                            + ". Give it a --request that succeeds there, or choose another with --service."));
            Map<String, InetSocketAddress> addresses = options.check.isPresent() ? clients.forward() : Map.of();
            Setup setup = new Setup(
                    cluster,
                    jobs,
                    clients,
                    disks,
                    limits,
                    options.service,
                    options.check,
                    addresses,
                    disturbed,
                    new ArrayList<>());
            stopProbesThatNeverSucceed(setup);
            if (options.writes) {
                clients.startWrites(timeout);
            }
            clients.keepConnections();
            runRounds(setup);
        } finally {
            CleanUp.run(story, "stop the clients", clients::close);
        }
        return Optional.empty();
    }

    private void runRounds(Setup setup) {
        ShortTimers timers = new ShortTimers(cluster);
        try {
            boolean isBack = true;
            for (Optional<Disturbance> next = agenda.next(); next.isPresent(); next = agenda.next()) {
                requireCompleteAnswers();
                if (Disturber.of(next.get()).needsShortTimers()) {
                    isBack = timers.apply(setup.jobs(), isBack);
                }
                isBack = run(setup, next.get(), isBack);
            }
        } finally {
            CleanUp.run(story, "restore the clients' timers", timers::close);
        }
    }

    private Optional<Ending> start(TrialJobs jobs) {
        try (ClusterWatch watch = new ClusterWatch(cluster, node -> false, Optional::empty)) {
            return jobs.start(!options.onlyStarts()).map(problem -> {
                Optional<String> trouble = watch.trouble().or(() -> HostLoad.measure(cluster));
                return new Ending(
                        missingServices.isEmpty() && trouble.isEmpty() ? Verdict.FAILED : Verdict.INCONCLUSIVE,
                        withMissingServices(trouble.map(words -> Findings.excuse(words, problem))
                                        .orElse(problem))
                                + new Mesh(cluster, jobs)
                                        .denied().stream().map("\n"::concat).collect(Collectors.joining()));
            });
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
                "each service has answered",
                TO_ANSWER.plus(options.limits().requestTimeout()),
                () -> silent.get().stream()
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
        TrialJobs jobs = setup.jobs();
        boolean needsDependencies = Disturber.of(disturbance).needsDependencies();
        // The same victims, whichever cluster takes the disturbance.
        Round round = new Round(
                setup,
                disturbance,
                new Random(
                        new SplittableRandom(options.seed + disturbance.label().hashCode()).nextLong()));
        try {
            story.step("prepare the jobs for " + disturbance.label(), () -> {
                if (!isBack) {
                    restart(setup);
                }
                if (needsDependencies && setup.dependencies().isEmpty()) {
                    setup.dependencies().addAll(Dependency.watch(cluster, jobs, round::prepare));
                } else {
                    round.prepare();
                }
            });
        } catch (InconclusiveException | JobFileException e) {
            if (!hasDisturbed) {
                throw e;
            }
            // The jobs had room before, so their files are not wrong.
            log.addForAll(jobs, disturbance, notTheJobsFault(new InconclusiveException(Story.reason(e))), List.of());
            return false;
        }
        if (needsDependencies && setup.chosenDependencies().isEmpty()) {
            boolean isNamed = options.selection.named().contains(disturbance);
            log.skip(
                    jobs,
                    new TrialPlan.Skip(
                            disturbance,
                            isNamed,
                            "no service of these jobs was called or looked up by another",
                            Optional.empty()));
            return true;
        }
        hasDisturbed = true;
        boolean areBack = judge(round, jobs, disturbance);
        boolean changedValues = round.hasChangedValues();
        return CleanUp.run(story, "restore the values that " + disturbance.label() + " has changed", round::undo)
                && areBack
                && !changedValues;
    }

    /** Runs a round, keeps its record, and judges that. Returns whether the jobs are back. */
    private boolean judge(Round round, TrialJobs jobs, Disturbance disturbance) {
        RoundRecord record;
        List<JobTried> verdicts;
        try {
            record = round.run();
            requireCompleteAnswers();
            cluster.timeline().record(RoundJson.write(record, cluster.timeline().redaction()));
            verdicts = RoundJudge.verdicts(record);
        } catch (RuntimeException | AssertionError e) {
            log.addForAll(jobs, disturbance, notTheJobsFault(e), List.of());
            return false;
        }
        log.add(disturbance, verdicts);
        return RoundJudge.areBack(record);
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
        setup.clients().forgetWrites();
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
            String reason = cluster.timeline().redaction().apply(Story.reason(e));
            throw reason.equals(Story.reason(e)) ? wrongInput : new JobFileException(reason);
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
