package io.nonet.jobs.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobSubmission;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.discovery.AgentsView;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.prepare.JobGaps;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.TrafficRequest;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A job as it was submitted to a cluster. Its waits, its health and its tasks each have a class of their own. */
public final class ClusterJob implements SubmittedJob {
    private final RunningCluster cluster;
    private final JobSpec spec;

    /** What Nonet has read from {@link #spec}. */
    private final JobModel model;

    /** Stands for a version that was submitted in another way. It submits nothing. */
    public ClusterJob(Cluster cluster, JobSpec spec) {
        this(cluster, spec, JobReader.read(spec));
    }

    public ClusterJob(Cluster cluster, JobSpec spec, JobModel model) {
        this.cluster = RunningCluster.of(requireNonNull(cluster, "cluster"));
        this.spec = requireNonNull(spec, "spec");
        this.model = model;
    }

    @Override
    public void awaitHealthy() {
        JobWaits waits = new JobWaits(this);
        waits.healthy(Set.of(), waits.healthLimit());
    }

    @Override
    public void awaitHealthy(Duration limit) {
        JobWaits.limited(this).healthy(Set.of(), limit);
    }

    @Override
    public void awaitHealthyWithout(NodeSpec client) {
        JobWaits waits = new JobWaits(this);
        waits.healthy(Set.of(client.name()), waits.healthLimit());
    }

    @Override
    public void awaitHealthyWithout(NodeSpec client, Duration limit) {
        JobWaits.limited(this).healthy(Set.of(client.name()), limit);
    }

    @Override
    public void awaitCompletion() {
        new JobWaits(this).completed(JobWaits.LONG_LIMIT);
    }

    @Override
    public void awaitCompletion(Duration limit) {
        JobWaits.limited(this).completed(limit);
    }

    @Override
    public RunningJob awaitRollback() {
        JobWaits waits = new JobWaits(this);
        waits.rolledBack(waits.deploymentLimit());
        return current();
    }

    @Override
    public RunningJob awaitRollback(Duration limit) {
        JobWaits.limited(this).rolledBack(limit);
        return current();
    }

    @Override
    public RunningJob promote() {
        JobWaits waits = new JobWaits(this);
        waits.promoted(waits.deploymentLimit());
        return this;
    }

    @Override
    public RunningJob promote(Duration limit) {
        JobWaits.limited(this).promoted(limit);
        return this;
    }

    @Override
    public NodeSpec anyClient() {
        return cluster.topology()
                .node(new JobWaits(this)
                        .anyAllocation(false, JobWaits.GET_HEALTHY)
                        .nodeName());
    }

    @Override
    public NodeSpec anyClient(Duration limit) {
        return cluster.topology()
                .node(JobWaits.limited(this).anyAllocation(false, limit).nodeName());
    }

    @Override
    public ServiceTraffic traffic(String path) {
        return traffic(TrafficRequest.of("GET", path));
    }

    @Override
    public ServiceTraffic traffic(String path, Duration limit) {
        return traffic(TrafficRequest.of("GET", path), limit);
    }

    @Override
    public ServiceTraffic traffic(TrafficRequest request) {
        // Nomad goes by the agents, which may tell the servers later.
        return traffic(request, new JobWaits(this), AgentsView.KNOWN_TO_SERVERS);
    }

    @Override
    public ServiceTraffic traffic(TrafficRequest request, Duration limit) {
        return traffic(request, JobWaits.limited(this), limit);
    }

    private ServiceTraffic traffic(TrafficRequest request, JobWaits waits, Duration limit) {
        String service = ChosenService.serviceIn(request, model);
        waits.passing(service, request, limit);
        ServiceTraffic traffic =
                TrafficSender.discovering(cluster, cluster.machines(), service, request, Optional.of(this));
        try {
            Polling.await("an answer of " + service, Polling.SOON)
                    .until(() -> !traffic.requests().isEmpty());
            return traffic;
        } catch (RuntimeException e) {
            traffic.close();
            throw e;
        }
    }

    @Override
    public String id() {
        return spec.id();
    }

    @Override
    public RunningCluster cluster() {
        return cluster;
    }

    @Override
    public JobSpec spec() {
        return spec;
    }

    @Override
    public RunningJob change(UnaryOperator<JobSpec> change) {
        return submitOther(change.apply(spec));
    }

    /** After a rollback, the version that Nomad has restored is another than the one that was last submitted. */
    private RunningJob submitOther(JobSpec next) {
        JobVersion before = JobVersion.current(cluster, next);
        boolean isChange =
                before.isGone() || before.isStopped() || before.rollback().isPresent();
        RunningJob submitted = new ClusterJob(cluster, new JobSubmitter(cluster).submit(next));
        if (!isChange && JobVersion.current(cluster, next).index() == before.index()) {
            throw new IllegalArgumentException(
                    "Job " + next.id() + " is the same as version " + before.number()
                            + ", so Nomad updates nothing. Change a variable or the file; RunningJob.run submits it all the same.");
        }
        return submitted;
    }

    @Override
    public RunningJob update(JobFile file) {
        JobSpec next = new JobSubmitter(cluster).prepare(file, KeptData.NONE).spec();
        if (!next.id().equals(id()) || !next.namespace().equals(spec.namespace())) {
            throw new JobFileException(file.name() + ": expected job " + id() + " in namespace " + spec.namespace()
                    + ", found " + next.id() + " in " + next.namespace() + "; use RunningJob.run for another job");
        }
        return submitOther(next);
    }

    @Override
    public RunningJob scale(int count) {
        List<String> groups =
                current().model.groups().stream().map(GroupBlock::name).toList();
        if (groups.size() != 1) {
            throw new IllegalStateException(
                    "Job " + id() + " has the groups " + String.join(", ", groups) + "; name the one to scale");
        }
        return scale(groups.get(0), count);
    }

    @Override
    public RunningJob scale(String group, int count) {
        if (current().model.groups().stream().anyMatch(one -> one.name().equals(group) && one.count() == count)) {
            throw new IllegalArgumentException("Group " + group + " of job " + id() + " has the count " + count
                    + " already, so Nomad would scale nothing");
        }
        JobSubmission submission = nomad().jobs().scale(id(), group, count, "scaled by a test");
        JobVersion.choose(cluster, submission.jobModifyIndex());
        return current();
    }

    private ClusterJob current() {
        JobVersion version = JobVersion.current(cluster, spec);
        return new ClusterJob(cluster, version.spec(), version.model());
    }

    @Override
    public RunningJob dispatch(Map<String, String> meta, byte[] payload) {
        if (!model.isParent()) {
            throw new IllegalStateException("Job " + id() + " is neither parameterized nor periodic, and runs already");
        }
        return launch(meta, payload, "Pass its meta and payload to dispatch().");
    }

    @Override
    public RunningJob dispatch(Map<String, String> meta) {
        return dispatch(meta, new byte[0]);
    }

    @Override
    public RunningJob dispatch() {
        return dispatch(Map.of());
    }

    @Override
    public RunningJob work(JobNeeds.Dispatch with) {
        try {
            byte[] payload = with.payload().isEmpty() || model.parameters().isEmpty()
                    ? new byte[0]
                    : Files.readAllBytes(with.payload().get());
            return launch(with.meta(), payload, "Set --payload FILE and --meta NAME=VALUE, or use JobNeeds.Dispatch.");
        } catch (IOException e) {
            throw new JobFileException(
                    "Cannot read the payload " + with.payload().orElseThrow() + ": " + FileErrors.reason(e), e);
        }
    }

    @Override
    public String logs() {
        return new JobTasks(this).logs(Optional.empty());
    }

    @Override
    public String logs(String task) {
        return new JobTasks(this).logs(Optional.of(task));
    }

    @Override
    public String logs(Allocation allocation, String task) {
        return new JobTasks(this).logs(allocation, task);
    }

    @Override
    public String file(String path) {
        return file(new JobTasks(this).anyAllocation(true), path);
    }

    @Override
    public String file(Allocation allocation, String path) {
        return new JobTasks(this).file(allocation, path);
    }

    @Override
    public List<String> files(String folder) {
        return files(new JobTasks(this).anyAllocation(true), folder);
    }

    @Override
    public List<String> files(Allocation allocation, String folder) {
        return new JobTasks(this).files(allocation, folder);
    }

    @Override
    public ExecResult exec(String... command) {
        JobTasks tasks = new JobTasks(this);
        Allocation allocation = tasks.anyAllocation(false);
        return exec(allocation, tasks.mainTask(allocation, "use exec(allocation, task, command)"), command);
    }

    @Override
    public ExecResult exec(Allocation allocation, String task, String... command) {
        return exec(allocation, task, Duration.ofMinutes(1), command);
    }

    @Override
    public ExecResult exec(Allocation allocation, String task, Duration limit, String... command) {
        return new JobTasks(this).exec(allocation, task, limit, List.of(command));
    }

    @Override
    public void stop(Duration limit) {
        nomad().jobs().stop(id(), false);
        Polling.await("all allocations of job " + id() + " told to stop", limit)
                .until(
                        () -> {
                            List<Allocation> all = allocations();
                            new Workarounds(cluster.topology(), nomad()).stopSkippedGroups(all);
                            return all.stream()
                                    .filter(one -> !one.isEnded()
                                            && one.desiredStatus().equals("run"))
                                    .map(one -> one.name() + " on " + one.nodeName() + " is " + one.clientStatus())
                                    .toList();
                        },
                        List::isEmpty);
    }

    @Override
    public boolean isOver() {
        return nomad().jobs()
                .read(id())
                .filter(job -> job.status().equals("dead"))
                .isPresent();
    }

    @Override
    public List<Allocation> allocations() {
        List<Allocation> all = nomad().jobs().history(id()).allocations();
        JobGaps.noteReconnections(cluster.timeline(), all);
        return all;
    }

    @Override
    public List<Allocation> running() {
        ClientView faults = ClientView.ofFaults(cluster, cluster.machines(), model);
        return allocations().stream()
                .filter(one -> one.isMeantToRunAndDoes() && !faults.isOff(one))
                .toList();
    }

    @Override
    public Set<String> runningIds() {
        List<Allocation> running = running();
        ClientView view = new ClientView(cluster, cluster.machines(), model, running);
        return running.stream()
                .filter(one -> view.whyNotRunning(one).isEmpty())
                .map(Allocation::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public List<Allocation> runningOn(NodeSpec client) {
        if (!client.is(Role.NOMAD_CLIENT)) {
            throw new IllegalArgumentException(client.name() + " is no Nomad client, so it never runs job " + id());
        }
        return running().stream()
                .filter(allocation -> allocation.nodeName().equals(client.name()))
                .toList();
    }

    @Override
    public List<AllocationHealth> health() {
        return new JobHealth(this).ofAllocations();
    }

    @Override
    public List<Allocation> healthy() {
        return health().stream()
                .filter(AllocationHealth::isHealthy)
                .map(AllocationHealth::allocation)
                .toList();
    }

    @Override
    public Optional<Deployment> deployment() {
        return nomad().jobs().history(id()).deployments().stream()
                .max(Comparator.comparingLong(Deployment::jobVersion).thenComparingLong(Deployment::createIndex));
    }

    @Override
    public List<String> services() {
        return model.servicesInConsul().stream()
                .map(ServiceBlock::name)
                .distinct()
                .toList();
    }

    @Override
    public Set<String> servicesDown() {
        return new JobHealth(this).servicesDown();
    }

    @Override
    public NomadClient nomad() {
        return cluster.nomad().inNamespace(spec.namespace());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterJob job && cluster.equals(job.cluster) && spec.equals(job.spec);
    }

    @Override
    public int hashCode() {
        return Objects.hash(cluster, spec);
    }

    @Override
    public String toString() {
        return "RunningJob[" + id() + "]";
    }

    @Override
    public JobModel model() {
        return model;
    }

    @Override
    public SubmittedJob inVersion(JobVersion version) {
        return new ClusterJob(cluster, version.spec(), version.model());
    }

    /** The dispatch of a job that is also periodic has a periodic child. */
    private RunningJob launch(Map<String, String> meta, byte[] payload, String remedy) {
        if (model.parameters().isPresent()) {
            String dispatched;
            try {
                dispatched = nomad().jobs().dispatch(id(), payload, meta).id();
            } catch (ApiException e) {
                throw new JobFileException(
                        "Cannot dispatch job " + id() + ": " + e.body().strip() + "\n" + remedy, e);
            }
            return child(dispatched).launch(meta, payload, remedy);
        }
        if (model.periodic().isPresent()) {
            String evaluation = nomad().jobs().launchPeriodic(id());
            return child(nomad().evaluations().read(evaluation).orElseThrow().jobId());
        }
        return this;
    }

    private ClusterJob child(String id) {
        return new ClusterJob(cluster(), nomad().jobs().spec(id).orElseThrow());
    }
}
