package io.nonet.trial.internal.run;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.NomadChanges;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.values.SecretValues;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.disturb.Setup;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.ClusterWatch;
import io.nonet.trial.internal.observe.Disks;
import io.nonet.trial.internal.observe.Heartbeats;
import io.nonet.trial.internal.observe.HostLoad;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.traffic.Clients;
import io.nonet.trial.internal.traffic.Edge;
import io.nonet.trial.internal.traffic.Mesh;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The part of a trial that runs on one cluster: starts the jobs and their clients, and takes disturbances until none is left. */
final class ClusterTrial {

    /** For a service without a check to begin to listen. */
    private static final Duration TO_ANSWER = Duration.ofSeconds(30);

    private final TrialOptions options;
    private final Agenda agenda;
    private final TrialCluster place;
    private final Cluster cluster;
    private final Story story;
    private final Waits waits;
    private final ResultLog log;

    private final Mishaps mishaps;
    private boolean hadTrouble;

    private Substitutes substitutes = Substitutes.NONE;

    /**
     * Starts the cluster.
     *
     * @param mayPutOff whether a round that the host may have spoilt is left on the agenda, to be repeated without other clusters
     * @param recorder records a result, and returns it without secrets
     */
    ClusterTrial(
            TrialOptions options,
            Agenda agenda,
            TrialCluster place,
            boolean mayPutOff,
            UnaryOperator<JobTried> recorder) {
        this.options = options;
        this.agenda = agenda;
        this.place = place;
        this.cluster = place.start();
        this.log = new ResultLog(options, agenda, place, cluster.topology(), mayPutOff, recorder);
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
        this.mishaps = new Mishaps(cluster);
    }

    Substitutes substitutes() {
        return substitutes;
    }

    /** Whether the host or the cluster was in trouble when the jobs failed to start. */
    boolean hadTrouble() {
        return hadTrouble;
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
            List<AdaptedJob> all = options.read.orElseGet(() -> read(options.files));
            List<AdaptedJob> old =
                    OldVersions.of(
                                    all,
                                    options.oldRead.orElseGet(() -> OldVersions.blamed(() -> read(options.oldFiles))))
                            .stream()
                            .filter(job -> !isLeftOut(job))
                            .toList();
            List<AdaptedJob> read = lasting(all);
            options.requireCachesIn(read);
            TrialJobs jobs = TrialJobs.plan(cluster, read);
            substitutes = jobs.all.stream().map(job -> job.substitutes).reduce(Substitutes.NONE, Substitutes::and);
            List<ServiceProbe> probes = ServiceProbe.choose(jobs.groups(), options.service, options.requests);

            options.through.ifPresent(balancer -> Edge.requireTags(balancer, probes));
            TrialPlan plan = TrialPlan.of(options.selection.only(place::takes), cluster.topology(), jobs.groups());
            plan.lacks()
                    .ifPresent(lacks -> story.warn("Left out, since the cluster has too few nodes: " + lacks + "."));
            plan.skips().stream()
                    .filter(skip -> agenda.take(skip.disturbance()))
                    .forEach(skip -> log.skip(jobs, skip));
            if (specs(old).equals(specs(read))) {
                skipRelease(jobs);
            }
            if (!agenda.has(place::takes) && !options.onlyStarts()) {
                return Optional.empty();
            }
            mishaps.missingServices.addAll(jobs.missingServices(jobs.groups()));
            mishaps.missingServices.forEach(story::warn);
            Optional<Ending> ending;
            RepeatedWork changes = new NomadChanges(cluster).watch();
            try {
                if (agenda.has(one -> place.takes(one) && Selection.OF_RELEASE.contains(one))) {
                    release(old, jobs, probes);
                }
                ending = agenda.has(place::takes) || options.onlyStarts() ? run(jobs, probes) : Optional.empty();
            } catch (RuntimeException | AssertionError e) {
                ending = Optional.of(mishaps.notTheJobsFault(e));
            } finally {
                CleanUp.run(story, "stop watching the allocations", changes::close);
            }
            return log.afterControl(jobs, ending);
        } catch (RuntimeException | AssertionError e) {
            return Optional.of(mishaps.notTheJobsFault(e));
        } finally {
            log.end();
        }
    }

    private List<AdaptedJob> read(List<JobFile> files) {
        return JobFile.together(files).stream()
                .map(file -> story.step(
                        "read job file " + file.name(), () -> AdaptedJob.of(file, one -> one.parse(cluster))))
                .toList();
    }

    private static List<JobSpec> specs(List<AdaptedJob> jobs) {
        return jobs.stream().map(AdaptedJob::spec).toList();
    }

    /** Jobs that end by themselves cannot be disturbed. */
    private boolean isLeftOut(AdaptedJob job) {
        return !options.onlyStarts() && JobModel.of(job.spec()).isBatch();
    }

    /** The jobs to run. */
    private List<AdaptedJob> lasting(List<AdaptedJob> all) {
        List<AdaptedJob> batch = all.stream().filter(this::isLeftOut).toList();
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

    private void skipRelease(TrialJobs jobs) {
        Selection.OF_RELEASE.stream()
                .filter(place::takes)
                .filter(agenda::take)
                .forEach(one -> log.skip(
                        jobs,
                        new TrialPlan.Skip(
                                one,
                                options.selection.named().contains(one),
                                "the old version is the same job as the new one",
                                Optional.empty())));
    }

    /** Starts the old versions, rolls out the new ones, and goes back. Removes the jobs if other disturbances follow. */
    private void release(List<AdaptedJob> old, TrialJobs next, List<ServiceProbe> chosen) {
        TrialJobs jobs = OldVersions.blamed(() -> TrialJobs.plan(cluster, old)).followedBy(next);
        List<ServiceProbe> ofOld = ServiceProbe.ofChecks(jobs.groups());
        List<ServiceProbe> probes = new ArrayList<>();
        chosen.forEach(probe -> probe.alsoFor(ofOld).ifPresent(ofBoth -> {
            probes.add(ofBoth);
            if (!ofBoth.call().equals(probe.call())) {
                story.warn(
                        "The two versions check service " + probe.service()
                                + " differently, so clients only connect to it during the release. Name a request that both answer with --request.");
            }
        }));
        Optional<Ending> failedStart;
        try {
            failedStart = run(jobs, probes, rounds -> rounds.release(agenda));
        } catch (InconclusiveException e) {
            throw new InconclusiveException(
                    "The old version does not work, which says nothing about the new one. " + Story.reason(e));
        }
        failedStart.ifPresent(ending -> {
            JobFileException refusal = OldVersions.unusable(ending.reason());
            throw hadTrouble ? new InconclusiveException(Story.reason(refusal)) : refusal;
        });
        if (agenda.has(place::takes)) {
            jobs.remove();
        }
    }

    private Optional<Ending> run(TrialJobs jobs, List<ServiceProbe> chosen) {
        return run(jobs, chosen, rounds -> rounds.run(agenda));
    }

    /** Starts the jobs and their clients, and has them disturbed. Returns why it did not get that far. */
    private Optional<Ending> run(TrialJobs jobs, List<ServiceProbe> chosen, Consumer<Rounds> disturb) {
        // Now, so that the heartbeats during the start count.
        Heartbeats heartbeats = new Heartbeats(cluster, story);
        Optional<Ending> failedStart = start(jobs, options.onlyStarts() ? List.of() : chosen);
        mishaps.requireCompleteAnswers();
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
        Set<String> disturbed = ConcurrentHashMap.newKeySet();
        Clients clients = new Clients(cluster, jobs, disturbed::contains);
        try {
            jobs.awaitDeployments();
            Disks disks = new Disks(cluster, jobs, options.looksAtFiles);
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
                    heartbeats,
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
            disturb.accept(new Rounds(options, setup, place, log, mishaps));
        } finally {
            CleanUp.run(story, "stop the clients", clients::close);
        }
        return Optional.empty();
    }

    private Optional<Ending> start(TrialJobs jobs, List<ServiceProbe> probes) {
        try (ClusterWatch watch = new ClusterWatch(cluster, node -> false, Optional::empty)) {
            return jobs.start(probes).map(problem -> {
                Optional<String> trouble = watch.trouble().or(() -> HostLoad.measure(cluster));
                hadTrouble = trouble.isPresent();
                return new Ending(
                        mishaps.missingServices.isEmpty() && trouble.isEmpty() ? Verdict.FAILED : Verdict.INCONCLUSIVE,
                        mishaps.withMissingServices(trouble.map(words -> Findings.excuse(words, problem))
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
}
