package io.nonet.jobs.internal.steps;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.nonet.client.ClientException;
import io.nonet.client.Member;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.LongestGap;
import io.nonet.cluster.internal.OwnServices;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.jobs.internal.NomadChanges;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Bound;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.internal.VaultServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Compares Nomad and Consul until it is closed, and records changes in Nomad.
 *
 * <p>Each healthy service in Consul must belong to an allocation that runs on the same, reachable client. Each running allocation must have
 * its services in Consul. A mismatch may last as long as updates take, see {@link #bound}. While Nomad restarts a failed task, its services
 * may also stay healthy for the longest interval plus timeout of their checks, or without limit if they have no check.
 *
 * <p>Time without an answer, such as between two leaders, counts as one second. Time in which clients repeat refused updates does not
 * count. Safe for use by several threads.
 */
class NomadConsulComparison implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(250);
    /** Same as in {@code io.nonet.client.HttpApi}. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    /** Time between two comparisons while everything answers. */
    private static final Duration USUAL_GAP = Duration.ofSeconds(1);
    /** Delay of a refused update: {@code allocSyncRetryIntv} and up to as much again, {@code client/client.go} of Nomad 1.4.3. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2 * 5);

    private final Cluster cluster;
    private final NomadChanges changes;

    private final ProblemAges<Mismatch> ages = new ProblemAges<>();
    private final JobServiceCache services = new JobServiceCache(this::spec);
    private final RepeatedWork polling;
    private final LongestGap gap;
    private int compared;
    private boolean unanswered;

    NomadConsulComparison(Cluster cluster) {
        this.cluster = cluster;
        this.changes = new NomadChanges(cluster);
        this.gap = new LongestGap(cluster.timeline().nanos());
        this.polling = RepeatedWork.start(PAUSE, List.of(this::compareIfAnswered));
    }

    public static NomadConsulComparison watch(Cluster cluster) {
        return new NomadConsulComparison(cluster);
    }

    /**
     * How long a mismatch may last:
     *
     * <ul>
     *   <li>A client reports changed tasks every {@code allocSyncIntv}, 0.2 s: {@code client/client.go} of Nomad 1.4.3.
     *   <li>It repeats a failed call to Consul after {@code defaultRetryInterval}, 1 s: {@code
     *       command/agent/consul/service_client.go}.
     *   <li>A Consul agent that found a server again updates it within {@code serverUpIntv}, 3 s: {@code agent/ae/ae.go} of Consul 1.14.3.
     *   <li>One comparison before and one after, and time for a busy machine.
     * </ul>
     */
    public static Bound bound() {
        return new Bound(
                0.2 + 1 + 3 + 2 * PAUSE.toMillis() / 1e3 + 2,
                "s",
                "allocSyncIntv 0.2 s + Consul retry 1 s + serverUpIntv 3 s + 2 × a look every 0.25 s"
                        + " + 2 s for a busy machine");
    }

    private Optional<JobSpec> spec(String job) {
        return cluster.nomad().inNamespace("*").jobs().list(job).stream()
                .filter(found -> found.id().equals(job))
                .findFirst()
                .flatMap(found ->
                        cluster.nomad().inNamespace(found.namespace()).jobs().spec(job));
    }

    private synchronized void compareIfAnswered() {
        try {
            compare();
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            // An agent is down, or there is no leader. The next comparison asks again.
            unanswered = true;
        }
    }

    private void compare() {
        long nanos = cluster.timeline().nanos();
        NomadClient nomad = cluster.nomad().inNamespace("*");
        List<Allocation> allocations = nomad.allocations().list();
        List<NodeStub> nodes = nomad.nodes().list();
        Map<String, List<ServiceBlock>> registered = services.byAllocation(allocations);
        Set<String> ready =
                nodes.stream().filter(NodeStub::isReady).map(NodeStub::name).collect(toSet());
        List<ServiceInstance> instances = tasksServices(cluster);
        Set<String> alive = !cluster.topology().hasConsul()
                ? Set.of()
                : cluster.consul().agent().members().stream()
                        .filter(Member::isAlive)
                        .map(Member::name)
                        .collect(toSet());
        changes.record(allocations, nodes, nomad.deployments().list());
        updateAges(new NomadConsulSnapshot(allocations, registered, ready, alive, instances).mismatches(), nanos);
        compared += instances.size();
    }

    private void updateAges(Set<Mismatch> mismatches, long nanos) {
        Duration lost = gap.add(nanos).minus(USUAL_GAP);
        boolean hadNoAnswer = unanswered && lost.toNanos() > 0;
        if (hadNoAnswer) {
            ages.discount(lost);
        }
        ages.update(mismatches, nanos);
        if (hadNoAnswer) {
            ages.discount(RETRY_DELAY);
        }
        unanswered = false;
    }

    /** All instances in Consul, without the agents' own services. */
    static List<ServiceInstance> tasksServices(Cluster cluster) {
        if (!cluster.topology().hasConsul()) {
            return List.of();
        }
        ConsulClient consul = cluster.consul();
        return consul.catalog().services().keySet().stream()
                .filter(service -> !OwnServices.NAMES.contains(service))
                .flatMap(service -> consul.health().service(service).stream())
                .filter(instance -> !instance.service().id().equals(VaultServer.SERVICE_ID))
                .toList();
    }

    /** The number of instances compared, over all comparisons. 0 means that nothing was proved. */
    public synchronized int compared() {
        return compared;
    }

    /** The longest time without a comparison, from the start to {@link #close}. */
    public synchronized Duration longestGap() {
        return gap.longest();
    }

    /** How long there may be no comparison: a call to an agent that is down takes 10 s, and a restart or an election up to 20 s more. */
    static Duration gapLimit() {
        return CALL_TIMEOUT.plus(Polling.SOON);
    }

    /** Mismatches that lasted longer than the bound, each with its duration. Should be empty. */
    public synchronized Map<String, Duration> mismatches() {
        return Mismatch.longerThan(bound(), ages);
    }

    /** The duration of the longest mismatch, without the time that checks need. */
    public synchronized Duration longestMismatch() {
        return Mismatch.longest(ages);
    }

    /** Ends the comparison. Results stay available. */
    @Override
    public void close() {
        polling.close();
        synchronized (this) {
            gap.add(cluster.timeline().nanos());
        }
    }

    /** The services of each job version, each read from Nomad once. Not thread-safe. */
    static final class JobServiceCache {
        private final Function<String, Optional<JobSpec>> specs;
        /** By job id and version. */
        private final Map<String, Optional<List<ServiceBlock>>> services = new HashMap<>();

        /** @param specs returns the newest version of a job by its id; empty if Nomad no longer has the job */
        JobServiceCache(Function<String, Optional<JobSpec>> specs) {
            this.specs = specs;
        }

        /** Services by allocation id. Left out are allocations whose job version was not the newest when it was first seen. */
        Map<String, List<ServiceBlock>> byAllocation(List<Allocation> allocations) {
            Map<String, List<ServiceBlock>> found = new HashMap<>();
            for (Allocation allocation : allocations) {
                services.computeIfAbsent(allocation.jobId() + " " + allocation.jobVersion(), key -> ask(allocation))
                        .ifPresent(known -> found.put(allocation.id(), known));
            }
            return found;
        }

        private Optional<List<ServiceBlock>> ask(Allocation allocation) {
            return specs.apply(allocation.jobId())
                    .map(JobReader::read)
                    .filter(job -> Objects.equals(job.version(), allocation.jobVersion()))
                    .map(job -> job.allServices().stream()
                            .filter(service -> !service.isInNomad())
                            .toList());
        }
    }

    /**
     * What Nomad and Consul report at about the same time.
     *
     * @param allocations allocations of all jobs
     * @param services the services of each allocation by its id; missing where the job version is unknown
     * @param readyNodes names of the clients that Nomad reports as ready
     * @param aliveNodes names of the nodes that Consul reports as alive
     * @param instances all instances in Consul but for the agents' own services, healthy or not
     */
    record NomadConsulSnapshot(
            List<Allocation> allocations,
            Map<String, List<ServiceBlock>> services,
            Set<String> readyNodes,
            Set<String> aliveNodes,
            List<ServiceInstance> instances) {

        /**
         * Finds mismatches:
         *
         * <ul>
         *   <li>A healthy instance without a running allocation on the same, ready client that has this service. Until Nomad has restarted
         *       a dead task, its services stay in Consul. They pass until their checks fail, or without limit if they have no check.
         *   <li>A running allocation on a client that both can reach, without an instance of one of its services. The instance need not
         *       be healthy: its checks may fail for good reason.
         * </ul>
         */
        Set<Mismatch> mismatches() {
            Set<Mismatch> found = new HashSet<>();
            Map<String, Allocation> byId = allocations.stream().collect(toMap(Allocation::id, Function.identity()));
            for (ServiceInstance instance : instances) {
                if (instance.isPassing()) {
                    mismatch(instance, byId).ifPresent(found::add);
                }
            }
            for (Allocation allocation : allocations) {
                boolean shouldHaveServices = allocation.isMeantToRunAndDoes()
                        && readyNodes.contains(allocation.nodeName())
                        && aliveNodes.contains(allocation.nodeName());
                if (shouldHaveServices) {
                    services.getOrDefault(allocation.id(), List.of()).stream()
                            .filter(service -> service.isExpectedFrom(allocation))
                            .filter(service ->
                                    instances.stream().noneMatch(instance -> service.matches(instance, allocation)))
                            .forEach(service -> found.add(new Mismatch(
                                    "allocation " + allocation.name() + " on " + allocation.nodeName(),
                                    "runs in Nomad, but its service " + service.name() + " is not in Consul")));
                }
            }
            return found;
        }

        private Optional<Mismatch> mismatch(ServiceInstance instance, Map<String, Allocation> byId) {
            Allocation allocation = ServiceBlock.allocationId(instance.service().id())
                    .map(byId::get)
                    .orElse(null);
            Optional<Duration> extraTime = Optional.of(Duration.ZERO);
            String reason;
            if (allocation == null) {
                reason = "Nomad has no such allocation";
            } else if (!allocation.nodeName().equals(instance.node().name())) {
                reason = "in Nomad its allocation is on " + allocation.nodeName();
            } else if (!allocation.isRunning()) {
                reason = "Nomad reports its allocation as " + allocation.clientStatus();
                extraTime = maxTimeToFail(instance, allocation);
            } else if (!readyNodes.contains(allocation.nodeName())) {
                reason = "Nomad reports its client as not ready";
            } else if (services.containsKey(allocation.id())
                    && serviceOf(instance, allocation).isEmpty()) {
                reason = "its job has no such service";
            } else {
                return Optional.empty();
            }
            String subject = "service " + instance.service().id() + " on "
                    + instance.node().name();
            return extraTime.map(time -> new Mismatch(subject, "passes in Consul, but " + reason, time));
        }

        /** How much longer than usual an instance may pass whose allocation does not run; empty for no limit. */
        private Optional<Duration> maxTimeToFail(ServiceInstance instance, Allocation allocation) {
            boolean restarts = allocation.clientStatus().equals("pending");
            Optional<ServiceBlock> service = serviceOf(instance, allocation).filter(found -> restarts);
            return service.isPresent() ? service.get().timeToCritical() : Optional.of(Duration.ZERO);
        }

        /** The service that an instance belongs to, also as its sidecar proxy. */
        private Optional<ServiceBlock> serviceOf(ServiceInstance instance, Allocation allocation) {
            return services.getOrDefault(allocation.id(), List.of()).stream()
                    .filter(service ->
                            service.matches(instance, allocation) || service.matchesProxy(instance, allocation))
                    .findFirst();
        }
    }

    /**
     * A disagreement between Nomad and Consul.
     *
     * @param subject the allocation or instance, and its node
     * @param disagreement what each of them reports
     * @param extraTime how much longer than usual the mismatch may last, until a check fails
     */
    record Mismatch(String subject, String disagreement, Duration extraTime) {
        Mismatch(String subject, String disagreement) {
            this(subject, disagreement, Duration.ZERO);
        }

        /** Mismatches that lasted longer than a bound in seconds plus their extra time, each with its duration. */
        static Map<String, Duration> longerThan(Bound bound, ProblemAges<Mismatch> ages) {
            Map<String, Duration> found = new LinkedHashMap<>();
            ages.longest().forEach((mismatch, age) -> {
                if (age.minus(mismatch.extraTime()).toNanos() / 1e9 > bound.limit()) {
                    found.put(mismatch.toString(), age);
                }
            });
            return found;
        }

        /** The longest duration, without extra time; zero without mismatches. */
        static Duration longest(ProblemAges<Mismatch> ages) {
            return ages.longest().entrySet().stream()
                    .map(mismatch -> mismatch.getValue().minus(mismatch.getKey().extraTime()))
                    .reduce(Duration.ZERO, (a, b) -> a.compareTo(b) > 0 ? a : b);
        }

        @Override
        public String toString() {
            return subject + ": " + disagreement;
        }
    }
}
