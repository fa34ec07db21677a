package io.nonet.trial.internal.run;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.Heartbeats;
import io.nonet.junit.Story;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.trial.internal.disturb.Setup;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Disks;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.traffic.Clients;
import io.nonet.trial.internal.traffic.Mesh;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Starts the jobs on one cluster together with Nonet's test clients, and keeps these sending requests while the disturbances run. */
final class JobsUnderLoad {
    /** The time allowed for a service without a check to begin to listen. */
    private static final Duration TO_ANSWER = Duration.ofSeconds(30);

    private final TrialRequest request;
    private final DisturbanceQueue queue;
    private final TrialCluster place;
    private final RunningCluster cluster;
    private final ResultLog log;
    private final ClusterErrors errors;
    private final Story story;
    private final Waits waits;
    private boolean hadTrouble;

    JobsUnderLoad(
            TrialRequest request,
            DisturbanceQueue queue,
            TrialCluster place,
            RunningCluster cluster,
            ResultLog log,
            ClusterErrors errors) {
        this.request = request;
        this.queue = queue;
        this.place = place;
        this.cluster = cluster;
        this.log = log;
        this.errors = errors;
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
    }

    /** Whether the host or the cluster was in trouble when the jobs failed to start. */
    boolean hadTrouble() {
        return hadTrouble;
    }

    /** Starts the jobs and their clients, and has them disturbed. Returns why it did not get that far. */
    Optional<Ending> run(TrialJobs jobs, List<ServiceProbe> chosen, Consumer<Rounds> disturb) {
        // Now, so that the heartbeats during the start count.
        Heartbeats heartbeats = new Heartbeats(cluster, cluster.systems(), story);
        Optional<Ending> failedStart = start(jobs, request.onlyStarts() ? List.of() : chosen);
        errors.requireCompleteAnswers();
        if (failedStart.isPresent()) {
            return failedStart;
        }
        List<ServiceProbe> probes = chosen;
        if (new Mesh(cluster, cluster.machines(), jobs).isUsed()) {
            Clients clients = new Clients(
                    cluster, cluster.provisioner(), cluster.directory(), cluster.machines(), jobs, Map.of());
            try {
                probes = clients.awaitMesh(chosen, waits, request.limits().requestTimeout());
            } finally {
                CleanUp.run(cluster.timeline(), "stop the requests", clients::close);
            }
        }
        if (request.onlyStarts()) {
            String healthy = jobs.all.stream()
                    .map(job -> "Job " + job.id() + (job.isBatch() ? " is done." : " is healthy."))
                    .collect(Collectors.joining(" "));
            DeadEnd.in(jobs).forEach(end -> Notes.add(cluster.timeline(), NoteType.UNANSWERED_SERVICE, end.words()));
            return Optional.of(
                    new Ending(Verdict.PASSED, cluster.timeline().redaction().apply(healthy)));
        }
        Optional<Ending> tooShort = ShortWork.of(jobs, cluster.timeline().redaction());
        if (tooShort.isPresent()) {
            return tooShort;
        }
        Map<String, Long> disturbed = new ConcurrentHashMap<>();
        Clients clients =
                new Clients(cluster, cluster.provisioner(), cluster.directory(), cluster.machines(), jobs, disturbed);
        try {

            Disks disks = new Disks(cluster, cluster.machines(), jobs, !jobs.areBatchJobs());
            Duration timeout = request.limits().requestTimeout();
            List<ServiceProbe> routed = request.through().isPresent()
                    ? clients.through(request.through().get(), probes, timeout)
                    : probes;
            Limits limits = request.limits()
                    .withRequestTimeout(clients.start(
                            clients.withTaggedRequests(
                                    routed, timeout, request.check().isPresent()),
                            request.hasRequestTimeout() ? Optional.of(timeout) : Optional.empty()));
            clients.pastTheBalancer()
                    .forEach(service -> queue.notDone(
                            FindingType.NOT_SHOWN,
                            "Service " + service + " was not asked through "
                                    + request.through().orElseThrow().label()
                                    + ". Give it a --request that succeeds there, or choose another with --service."));
            Map<String, InetSocketAddress> addresses = request.check().isPresent() ? clients.forward() : Map.of();
            Setup setup = new Setup(
                    cluster,
                    jobs,
                    clients,
                    disks,
                    heartbeats,
                    limits,
                    request.service(),
                    request.check(),
                    addresses,
                    disturbed,
                    new ArrayList<>());
            Optional<Ending> unreachable = awaitAnswers(setup);
            if (unreachable.isPresent()) {
                return unreachable;
            }
            if (request.writes()) {
                clients.startWrites(timeout);
            }
            request.recordsByProbe(probes, jobs.groupsOfAllVersions()).forEach((probe, records) -> {
                // An old version may lack the service.
                if (jobs.instances(probe.service()) > 0) {
                    clients.startRecords(probe, records, limits.requestTimeout());
                }
            });
            clients.keepConnections();
            log.refused.look();
            disturb.accept(new Rounds(request, setup, place, log, errors));
        } finally {
            CleanUp.run(cluster.timeline(), "stop the requests", clients::close);
        }
        return Optional.empty();
    }

    private Optional<Ending> start(TrialJobs jobs, List<ServiceProbe> probes) {
        return JobStart.run(cluster, cluster.machines(), cluster.systems(), jobs, probes, place, queue.starts)
                .map(seen -> {
                    OperatingSystemMXBean host = ManagementFactory.getOperatingSystemMXBean();
                    JobStart.Failure failure = log.mayPutOff
                            ? seen.besideOtherClusters(host.getSystemLoadAverage() / host.getAvailableProcessors())
                            : seen;
                    hadTrouble = failure.excuse().isPresent();
                    String reason = failure.excuse()
                            .map(words -> Findings.excuse(words, failure.problem()))
                            .orElse(failure.problem());
                    List<String> denied = new Mesh(cluster, cluster.machines(), jobs).denied();
                    denied.forEach(text -> Notes.incident(cluster.timeline(), text));
                    String whole = errors.withMissingServices(reason)
                            + denied.stream().map("\n"::concat).collect(Collectors.joining());
                    if (hadTrouble) {
                        return new Ending(Verdict.INCONCLUSIVE, whole);
                    }
                    return errors.missingServices.isEmpty()
                            ? new Ending(Verdict.FAILED, whole, FindingType.NOT_STARTED, failure.problems())
                            : new Ending(Verdict.INCONCLUSIVE, whole, FindingType.MISSING_SERVICE);
                });
    }

    /**
     * Stops the probes that never succeed. A service may pass its checks and yet be closed to Nonet's clients: it speaks UDP, wants a
     * certificate, or listens on loopback. Returns the end of the trial if a mistake in the file closes it to everybody.
     */
    private Optional<Ending> awaitAnswers(Setup setup) {
        Supplier<List<Requests>> silent = () -> setup.requestsSince(0).stream()
                .filter(requests -> !requests.probe().isChosen()
                        && requests.probe().through().isEmpty()
                        && !requests.anySucceeded())
                .toList();
        waits.until(
                "each service has answered",
                TO_ANSWER.plus(request.limits().requestTimeout()),
                () -> silent.get().stream()
                        .flatMap(requests -> requests.notWorking().stream())
                        .findFirst());
        for (DeadEnd deadEnd : DeadEnd.in(setup.jobs())) {
            if (request.check().isEmpty() && deadEnd.isFatal(setup.requestsSince(0))) {
                return Optional.of(deadEnd.ending(cluster.timeline().redaction()));
            }
            Notes.incident(cluster.timeline(), deadEnd.words());
        }
        for (Requests requests : silent.get()) {
            setup.clients().stop(requests.probe());
            Notes.incident(
                    cluster.timeline(),
                    "Service " + requests.probe().service()
                            + " is judged only by its health, since it never answered Nonet. "
                            + requests.notWorking().orElse("") + ".");
        }
        return Optional.empty();
    }
}
