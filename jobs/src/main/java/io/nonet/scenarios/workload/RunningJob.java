package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.MachineFault;
import io.nonet.client.ApiException;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.FileErrors;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job that was submitted to Nomad.
 *
 * <p>Methods ask Nomad and Consul for the current state, and throw {@link io.nonet.client.ClientException} if these do not answer.
 *
 * @param spec the version that was submitted last
 * @param model what Nonet has read from that version; its type is not part of the API
 */
public record RunningJob(Cluster cluster, JobSpec spec, JobModel model) {
    public RunningJob {
        requireNonNull(cluster, "cluster");
        requireNonNull(spec, "spec");
    }

    public RunningJob(Cluster cluster, JobSpec spec) {
        this(cluster, spec, JobModel.of(spec));
    }

    /**
     * Plans the job in a file, see {@link PlannedJob#plan}, and submits it. Returns before allocations are placed.
     *
     * @throws JobFileException if the file is wrong, or the clients cannot run the job
     */
    public static RunningJob run(Cluster cluster, JobFile file) {
        return run(cluster, PlannedJob.plan(cluster, file).spec());
    }

    /** Submits a job without planning it, or a new version of the job with this id. Returns before allocations are placed. */
    public static RunningJob run(Cluster cluster, JobSpec spec) {
        cluster.nomad().inNamespace(spec.namespace()).jobs().run(spec);
        return new RunningJob(cluster, spec);
    }

    /**
     * Runs a service or system job, or a new version of it, and waits until it is deployed and healthy. Promotes healthy canaries. For a
     * batch job, use {@link #run(Cluster, JobFile)} and {@link #awaitCompletion}.
     *
     * @throws JobFileException if the file is wrong or of a batch job, or the clients cannot run the job
     * @throws TaskEndedException if the deployment fails, or Nomad gives up a task; the message has the task's last output
     */
    public static RunningJob deploy(Cluster cluster, JobFile file) {
        PlannedJob planned = PlannedJob.plan(cluster, file);
        if (planned.endsByItself()) {
            throw new JobFileException(
                    file.name() + ": a batch job has no deployment; use RunningJob.run and awaitCompletion");
        }
        RunningJob job = run(cluster, planned.spec());
        new JobWaits(job).deployed();
        return job;
    }

    /**
     * Waits until the job has its count of allocations, and all have stayed healthy: checks for {@code min_healthy_time}, and tasks for at
     * least 12 s, too. The job gets three minutes besides that time. Nomad and Consul notice a failure only after some seconds, so after one
     * use {@link #awaitHealthyWithout}.
     */
    public void awaitHealthy() {
        new JobWaits(this).healthy(List.of());
    }

    /** The same, and none of them is on this client. */
    public void awaitHealthyWithout(NodeSpec client) {
        new JobWaits(this).healthy(List.of(client));
    }

    /**
     * Waits up to ten minutes until a batch job has completed all its allocations.
     *
     * @throws TaskEndedException if it fails or is stopped
     * @throws IllegalStateException if it is of another type, or periodic or parameterized; see {@link #work}
     */
    public void awaitCompletion() {
        if (!spec.type().endsWith("batch") || model.isParent()) {
            throw new IllegalStateException("Job " + id() + " never completes; "
                    + (model.isParent() ? "wait for the job that work() returns" : "use awaitHealthy"));
        }
        new JobWaits(this).completed();
    }

    /** A client on which the job runs; waits until there is one. */
    public NodeSpec anyClient() {
        List<Allocation> running = Polling.await("a running allocation of job " + id(), WorkloadStory.GET_HEALTHY)
                .until(this::running, found -> !found.isEmpty());
        return cluster.topology()
                .node(running.stream()
                        .map(Allocation::nodeName)
                        .sorted()
                        .findFirst()
                        .orElseThrow());
    }

    /**
     * Starts clients that request a path from the job's first service in Consul. Returns after the first answer, whether good or bad.
     *
     * @throws IllegalStateException if the job has no such service
     */
    public ServiceTraffic traffic(String path) {
        String service = services().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Job " + id()
                        + " registers no service in Consul; a Trial also sends requests to those in Nomad"));
        // Nomad goes by the agents, which may tell the servers later.
        Polling.await("a passing instance of " + service, AgentsView.KNOWN_TO_SERVERS)
                .until(() -> !cluster.consul().health().passing(service).isEmpty());
        ServiceTraffic traffic = ServiceTraffic.discovering(cluster, service, path);
        try {
            Polling.await("an answer of " + service, Polling.SOON)
                    .until(() -> !traffic.requests().isEmpty());
            return traffic;
        } catch (RuntimeException e) {
            traffic.close();
            throw e;
        }
    }

    public String id() {
        return spec.id();
    }

    public RunningJob change(UnaryOperator<JobSpec> change) {
        return run(cluster, change.apply(spec));
    }

    /**
     * Starts the job's work now: launches a periodic job, dispatches a parameterized one. Does nothing for other jobs.
     *
     * @param with meta and payload for a parameterized job
     * @return the job that has the allocations
     * @throws JobFileException if Nomad refuses the dispatch, or the payload cannot be read
     */
    public RunningJob work(JobNeeds.Dispatch with) {
        if (model.periodic().isPresent()) {
            String evaluation = nomad().jobs().launchPeriodic(id());
            return child(nomad().evaluations().read(evaluation).orElseThrow().jobId());
        }
        if (model.parameters().isEmpty()) {
            return this;
        }
        try {
            byte[] payload = with.payload().isEmpty()
                    ? new byte[0]
                    : Files.readAllBytes(with.payload().get());
            return child(nomad().jobs().dispatch(id(), payload, with.meta()).id());
        } catch (ApiException e) {
            throw new JobFileException(
                    "Cannot dispatch job " + id() + ": "
                            + e.body().strip()
                            + "\nSet --payload FILE and --meta NAME=VALUE, or use JobNeeds.Dispatch.",
                    e);
        } catch (IOException e) {
            throw new JobFileException(
                    "Cannot read the payload " + with.payload().orElseThrow() + ": " + FileErrors.reason(e), e);
        }
    }

    private RunningJob child(String id) {
        return new RunningJob(cluster, nomad().jobs().spec(id).orElseThrow());
    }

    /** Stops the job, and waits until Nomad has told all its allocations to stop. They may still run then. */
    public void stop(Duration limit) {
        nomad().jobs().stop(id(), false);
        Polling.await("all allocations of job " + id() + " told to stop", limit).until(() -> {
            List<Allocation> all = allocations();
            new Workarounds(cluster.topology(), nomad()).stopSkippedGroups(all);
            return all.stream()
                    .allMatch(one -> one.isEnded() || !one.desiredStatus().equals("run"));
        });
    }

    /** Whether Nomad reports the job as dead: a batch job has finished, or was given up. */
    public boolean isOver() {
        return nomad().jobs()
                .read(id())
                .filter(job -> job.status().equals("dead"))
                .isPresent();
    }

    /** All allocations that Nomad still knows, also those that have ended. */
    public List<Allocation> allocations() {
        return nomad().jobs().history(id()).allocations();
    }

    /** The allocations that run and should run. */
    public List<Allocation> running() {
        return allocations().stream().filter(RunningJob::isMeantToRunAndDoes).toList();
    }

    public Set<String> runningIds() {
        return running().stream().map(Allocation::id).collect(Collectors.toUnmodifiableSet());
    }

    public List<Allocation> runningOn(NodeSpec client) {
        return running().stream()
                .filter(allocation -> allocation.nodeName().equals(client.name()))
                .toList();
    }

    public static boolean isMeantToRunAndDoes(Allocation allocation) {
        return allocation.isRunning() && allocation.desiredStatus().equals("run");
    }

    /** The health of all allocations that Nomad still knows. Asks Consul first. */
    public List<AllocationHealth> health() {
        List<ServiceBlock> inConsul = model.servicesInConsul();
        List<ServiceBlock> inNomad = model.servicesInNomad();
        List<ServiceInstance> instances = inConsul.stream()
                .flatMap(service -> namesInConsul(service).stream()
                        .flatMap(name -> service.has(ProxyBlock.Kind.PROXY)
                                ? Stream.of(name, name + ServiceBlock.SIDECAR)
                                : Stream.of(name)))
                .distinct()
                .flatMap(name -> cluster.consul().health().service(name).stream())
                .toList();
        // The servers report their allocations as healthy for some more seconds.
        List<String> poweredOff = Chaos.on(cluster).active().stream()
                .map(ActiveFault::fault)
                .filter(MachineFault.class::isInstance)
                .flatMap(fault -> fault.targets().stream())
                .toList();
        return allocations().stream()
                .map(allocation -> allocation.isRunning() && poweredOff.contains(allocation.nodeName())
                        ? new AllocationHealth(allocation, List.of("its machine is off"))
                        : AllocationHealth.of(this, allocation, inConsul, instances, inNomad))
                .toList();
    }

    private Collection<String> namesInConsul(ServiceBlock service) {
        return service.hasVariableInName()
                ? cluster.consul().catalog().services().keySet().stream()
                        .filter(service::mayBeNamed)
                        .toList()
                : List.of(service.name());
    }

    /**
     * Checks that each task runs, or can still start. Call it while the job starts: in Awaitility's {@code untilAsserted} it ends the wait.
     *
     * @throws TaskEndedException if a task has ended, and Nomad will not restart or reschedule it
     * @see StartWatch
     */
    public void requireTasksAlive() {
        new StartWatch(this, ignored -> {}).requireAlive();
    }

    /** The running allocations whose services pass their checks at this moment. Only {@link #awaitHealthy} shows that they stay up. */
    public List<Allocation> healthy() {
        return health().stream()
                .filter(AllocationHealth::isHealthy)
                .map(AllocationHealth::allocation)
                .toList();
    }

    /** The deployment of the newest version that has one; empty for jobs without deployments, such as batch jobs. */
    public Optional<Deployment> deployment() {
        return nomad().jobs().history(id()).deployments().stream()
                .max(Comparator.comparingLong(Deployment::jobVersion).thenComparingLong(Deployment::createIndex));
    }

    /** The names of the job's services in Consul. Variables that only clients know are left, such as <code>${meta.rack}</code>. */
    public List<String> services() {
        return model.servicesInConsul().stream()
                .map(ServiceBlock::name)
                .distinct()
                .toList();
    }

    /**
     * The names of the job's services that have no healthy instance now. In Consul an instance must pass its checks; with the provider
     * {@code nomad} its allocation must be healthy.
     */
    public Set<String> servicesDown() {
        List<ServiceBlock> inConsul = model.servicesInConsul();
        List<ServiceBlock> inNomad = model.servicesInNomad();
        List<String> healthyGroups = inNomad.isEmpty()
                ? List.of()
                : healthy().stream().map(Allocation::taskGroup).toList();
        Set<String> down = Stream.concat(inConsul.stream(), inNomad.stream())
                .map(ServiceBlock::name)
                .collect(Collectors.toCollection(TreeSet::new));
        List<Allocation> allocations = inConsul.isEmpty() ? List.of() : allocations();
        inConsul.stream()
                .filter(service -> hasPassingInstance(service, allocations))
                .forEach(service -> down.remove(service.name()));
        inNomad.stream()
                .filter(service -> healthyGroups.contains(service.group()))
                .forEach(service -> down.remove(service.name()));
        return down;
    }

    /** Only instances of these allocations count: a name with a variable also matches other services. */
    private boolean hasPassingInstance(ServiceBlock service, List<Allocation> allocations) {
        return namesInConsul(service).stream()
                .flatMap(name -> cluster.consul().health().passing(name).stream())
                .anyMatch(instance -> allocations.stream().anyMatch(one -> service.matches(instance, one)));
    }

    /** A client of any Nomad server, in the job's namespace. */
    public NomadClient nomad() {
        return cluster.nomad().inNamespace(spec.namespace());
    }
}
