package io.nonet.scenarios.nomad;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.junit.Story;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.nomad.JobAdvice.Symptoms;
import io.nonet.scenarios.nomad.JobDisturbance.Kind;
import io.nonet.scenarios.nomad.JobProblems.Requests;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.JobTimes;
import io.nonet.scenarios.workload.MachineProcess;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.ProblemAges;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServicePage;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.WorkloadStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/** Disturbs the user's healthy job once, and judges whether it survived. */
final class JobTrial implements ClusterStory {
    /** Time for images, slow starts, and the delays of restart and reschedule, by default 15 s and 30 s. */
    static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);
    /** Between two checks of the job's health. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    final Random random;
    final RunningJob job;
    final int count;

    private final JobDisturbance disturbance;
    private final Story story;
    private final PlannedJob planned;
    private final Map<ServicePage, ServiceTraffic> traffic;
    private final Optional<String> chosenService;
    private final long begin;
    /** The allocations that ran before the disturbance. */
    private final List<Allocation> before;

    /** The services that are judged by their health: they get no requests, and were up before the disturbance. */
    private final Set<String> watched;

    private final ProblemAges<String> outages = new ProblemAges<>();

    /** What shows that the disturbance took effect. */
    private Optional<String> evidence = Optional.empty();

    private Optional<Long> healedAt = Optional.empty();
    /** When allocations were last missing or unhealthy, on the timeline; 0 if they never were. */
    private volatile long lastUnhealthy;

    /**
     * @param traffic the clients that request these pages all the time
     * @param chosenService the service that disturbances aim at; empty for the whole job
     */
    JobTrial(
            JobDisturbance disturbance,
            Story story,
            Random random,
            PlannedJob planned,
            RunningJob job,
            Map<ServicePage, ServiceTraffic> traffic,
            Optional<String> chosenService) {
        this.disturbance = disturbance;
        this.story = story;
        this.random = random;
        this.planned = planned;
        this.job = job;
        this.count = planned.count();
        this.traffic = traffic;
        this.chosenService = chosenService;
        this.begin = now();
        this.before = job.running();
        this.watched = new HashSet<>(planned.services());
        traffic.keySet().forEach(page -> watched.remove(page.service()));
        watched.removeAll(job.servicesDown());
    }

    @Override
    public Cluster cluster() {
        return job.cluster();
    }

    @Override
    public Story story() {
        return story;
    }

    /** Disturbs the job, undoes the disturbance, and waits until the job is healthy again, or the time limit is over. */
    JobTried run() {
        List<String> errors = new ArrayList<>();
        Optional<Duration> recoveryTime = Optional.empty();
        try (var polling = RepeatedWork.start(PAUSE, List.of(this::checkHealth, this::checkServices))) {
            try {
                disturbance.run(this);
            } catch (RuntimeException | AssertionError e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (evidence.isEmpty()) {
                    return withoutEffect(e);
                }
                errors.add(Story.reason(e));
            }
            try {
                step("wait until the job is healthy again and stays so", () -> awaitHealthy(job, count));
                polling.requireGoing();
                // While an indirect fault lasts, healthy instances may look unhealthy: count from its end.
                long since = disturbance.kind() == Kind.INDIRECT ? healedAt.orElse(begin) : begin;
                recoveryTime = Optional.of(Duration.ofNanos(Math.max(0, lastUnhealthy - since)));
            } catch (AssertionError e) {
                errors.add(Story.reason(e));
            }
        }
        return result(errors, recoveryTime, awaitNoLeftovers());
    }

    /** Records what shows that the disturbance took effect. */
    void tookEffect(String evidence) {
        this.evidence = Optional.of(evidence);
    }

    /** Injects a fault, runs an action once it takes effect, heals the fault, and waits until the cluster is ready. */
    void withFault(Fault fault, Runnable meanwhile) {
        String what = fault.kind() + " on " + String.join(", ", fault.targets());
        try (var injection = inject("inject " + what, fault)) {
            tookEffect(what + ": " + injection.awaitEffect());
            meanwhile.run();
            step("heal the fault", injection::heal);
            healedAt = Optional.of(now());
            injection.awaitHealed();
        }
        awaitReady();
    }

    /** A step that the job has no part in, such as an election. If it fails, the trial is inconclusive: the job is not to blame. */
    void awaitCluster(String description, Runnable wait) {
        Optional<String> soFar = evidence;
        evidence = Optional.empty();
        step(description, wait);
        evidence = soFar;
    }

    /** The running allocations that a disturbance aims at: those of the service that the user chose, else all. */
    List<Allocation> targets() {
        return job.running().stream()
                .filter(allocation -> chosenService
                        .filter(planned.servicesOutside(List.of(allocation))::contains)
                        .isEmpty())
                .toList();
    }

    /** The client that runs most {@link #targets}; picked at random among equals. */
    NodeSpec busiestClient() {
        Map<String, Long> counts = targets().stream().collect(groupingBy(Allocation::nodeName, counting()));
        assertThat(counts.keySet()).as("clients that run the job").isNotEmpty();
        long most = Collections.max(counts.values());
        List<String> busiest = counts.entrySet().stream()
                .filter(client -> client.getValue() == most)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        NodeSpec client = cluster().topology().node(busiest.get(random.nextInt(busiest.size())));
        hits(job.runningOn(client));
        return client;
    }

    /** Warns of each service that the disturbance misses, since it hits only these allocations. */
    void hits(List<Allocation> allocations) {
        planned.servicesOutside(allocations)
                .forEach(service -> story.warn(disturbance.label() + " shows nothing about service " + service
                        + ": it hit none of its instances."));
    }

    /** Waits until all allocations run on other clients. Does nothing for a system job: it runs once on each client. */
    void awaitElsewhere(NodeSpec lost) {
        if (job.spec().type().equals("system")) {
            return;
        }
        String what = "all " + count + " allocations on other clients";
        step(
                what,
                () -> awaitWithCount(count, what, RECOVERY_TIMEOUT, Duration.ZERO, () -> assertThat(job.running())
                        .filteredOn(allocation -> !allocation.nodeName().equals(lost.name()))
                        .extracting(Allocation::name)
                        .as("allocations on other clients than %s", lost.name())
                        .hasSize(count)));
    }

    /** Waits until enough requests were answered, for at most 20 s. If none was, the trial's result shows it. */
    void letClientsAsk() {
        long since = now();
        if (traffic.isEmpty()) {
            return;
        }
        step("let clients send requests", () -> {
            try {
                await("answers", SOON).until(() -> traffic.values().stream()
                        .allMatch(clients -> clients.answersSince(since) >= WorkloadStory.ENOUGH_ANSWERS));
            } catch (ConditionTimeoutException e) {
                return;
            }
        });
    }

    /** How long a job may take to start: as long as its file allows, but at least as long as a recovery. */
    static Duration startLimit(JobSpec job) {
        return Collections.max(List.of(RECOVERY_TIMEOUT, new JobTimes(job).startLimit()));
    }

    /** Waits until the whole job is healthy, and stays so until its checks would have noticed a failure. */
    static void awaitHealthy(RunningJob job, int count) {
        awaitHealthy(job, count, RECOVERY_TIMEOUT, new JobTimes(job.spec()).look(), () -> {});
    }

    /** The same for a job that starts, within its {@link #startLimit}. Ends the wait if {@code beforeEachCheck} throws. */
    static void awaitStarted(RunningJob job, int count, Runnable beforeEachCheck) {
        awaitHealthy(job, count, startLimit(job.spec()), new JobTimes(job.spec()).look(), beforeEachCheck);
    }

    /**
     * Waits until this number of allocations is healthy, and no other runs.
     *
     * @param limit how long that may take
     * @param stableFor how long it must then stay so
     * @param beforeEachCheck ends the wait if it throws
     * @throws AssertionError after the limit, with the last state
     */
    static void awaitHealthy(RunningJob job, int count, Duration limit, Duration stableFor, Runnable beforeEachCheck) {
        awaitWithCount(count, "healthy allocations", limit, stableFor, () -> {
            beforeEachCheck.run();
            assertThat(job).hasHealthyAllocations(count).withoutOverlap();
        });
    }

    /** Waits longer and checks less often for many allocations: Nomad starts four a second on two cores, and checks slow it down. */
    private static void awaitWithCount(
            int count, String what, Duration limit, Duration stableFor, ThrowingRunnable assertion) {
        try {
            Polling.await(what, limit.plus(stableFor).plusSeconds(count))
                    .pollInterval(Duration.ofMillis(25 + 5L * count))
                    .during(stableFor)
                    .untilAsserted(assertion);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(Story.reason(e), e);
        }
    }

    private void checkHealth() {
        try {
            if (job.healthy().size() < count) {
                lastUnhealthy = now();
            }
        } catch (ClientException e) {
            // Not answered: unknown, so no change.
        }
    }

    private void checkServices() {
        if (watched.isEmpty()) {
            return;
        }
        try {
            Set<String> down = new HashSet<>(job.servicesDown());
            down.retainAll(watched);
            outages.update(down, now());
        } catch (ClientException e) {
            // Not answered: unknown, so no change.
        }
    }

    /** The result of a disturbance that failed before it took effect. */
    private JobTried withoutEffect(Throwable cause) {
        Verdict verdict = cause instanceof Judged judged && judged.verdict() != Verdict.FAILED
                ? judged.verdict()
                : Verdict.INCONCLUSIVE;
        return new JobTried(
                disturbance.label(),
                verdict,
                Story.reason(cause),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    private JobTried result(List<String> errors, Optional<Duration> recoveryTime, List<String> leftovers) {
        long end = now();
        List<Requests> services = new ArrayList<>();
        traffic.forEach((page, clients) -> services.add(new Requests(
                page,
                clients.requests().stream()
                        .filter(request -> request.startNanos() >= begin)
                        .toList(),
                clients.longestSilence(begin, end))));
        boolean replaced =
                !job.runningIds().equals(before.stream().map(Allocation::id).collect(toSet()));
        JobProblems problems = new JobProblems(disturbance, services, outages.longest(), replaced, leftovers);
        List<String> failures =
                Stream.concat(errors.stream(), problems.messages().stream()).toList();
        return new JobTried(
                disturbance.label(),
                failures.isEmpty() ? Verdict.PASSED : Verdict.FAILED,
                failures.isEmpty() ? evidence.orElseThrow() : String.join("\n", failures),
                services.stream().map(service -> service.all().size()).reduce(Integer::sum),
                services.stream().map(service -> service.failed().size()).reduce(Integer::sum),
                services.stream().map(Requests::silence).max(Comparator.naturalOrder()),
                recoveryTime,
                leftovers,
                advice(problems, recoveryTime.isPresent()));
    }

    /** Advice for the groups of each service, by how it fared; then for the whole job, by whether it recovered. */
    private List<Advice> advice(JobProblems problems, boolean recovered) {
        List<Advice> advice = new ArrayList<>();
        for (Requests requests : problems.services()) {
            String service = requests.page().service();
            advice.addAll(
                    requests.problems(disturbance).isEmpty()
                            ? JobAdvice.forSurvivor(disturbance, planned.instances(service), planned.groupsOf(service))
                            : JobAdvice.of(
                                    symptoms(service, requests.failed().size(), requests.silence()),
                                    planned.groupsOf(service)));
        }
        problems.forbiddenOutages()
                .forEach((service, outage) ->
                        advice.addAll(JobAdvice.forOutage(symptoms(service, 1, outage), planned.groupsOf(service))));
        Symptoms ofJob = new Symptoms(disturbance, 0, false, recovered, 0, false, Optional.empty());
        advice.addAll(JobAdvice.of(ofJob, job.spec()));
        return advice.stream().distinct().toList();
    }

    private Symptoms symptoms(String service, int failedRequests, Duration silence) {
        List<String> names = planned.groupsOf(service)
                .json()
                .path("TaskGroups")
                .valueStream()
                .map(group -> group.path("Name").asText())
                .toList();
        List<Allocation> own =
                before.stream().filter(one -> names.contains(one.taskGroup())).toList();
        return new Symptoms(
                disturbance,
                failedRequests,
                JobProblems.isTooLong(silence),
                true,
                planned.instances(service),
                own.stream().map(Allocation::nodeName).distinct().count() == 1,
                killedTask(own));
    }

    /** A task that Nomad told to stop, and then killed since it was still running. */
    private Optional<String> killedTask(List<Allocation> allocations) {
        return allocations.stream()
                .flatMap(allocation -> Task.of(job.nomad(), allocation.id()).stream())
                .filter(task -> task.stopRequestedAt().isPresent()
                        && task.lastDetails("Terminated")
                                .getOrDefault("signal", "")
                                .equals("9"))
                .map(Task::name)
                .findFirst();
    }

    /** Services in Consul and processes of ended allocations that are still there after the time limit. */
    private List<String> awaitNoLeftovers() {
        try {
            await("nothing left of ended allocations", RECOVERY_TIMEOUT)
                    .until(() -> leftovers().isEmpty());
            return List.of();
        } catch (ConditionTimeoutException e) {
            return leftovers();
        }
    }

    private List<String> leftovers() {
        Set<String> running = job.runningIds();
        Stream<String> services = job.services().stream()
                .flatMap(name -> cluster().consul().health().service(name).stream())
                .filter(instance ->
                        running.stream().noneMatch(id -> instance.service().id().contains(id)))
                .map(instance -> "service " + instance.service().name() + " on "
                        + instance.node().name() + " is still in Consul, but its allocation has ended");
        Stream<String> processes = clients().stream()
                .flatMap(node -> MachineProcess.matching(cluster().machine(node), MachineProcess.EXECUTOR).stream()
                        .filter(process -> running.stream()
                                .noneMatch(id -> process.commandLine().contains(id)))
                        .map(process -> "process " + process.id() + " on " + node.name()
                                + " still runs, but its task has ended"));
        return Stream.concat(services, processes).toList();
    }
}
