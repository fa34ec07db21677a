package io.nonet.scenarios.workload;

import io.nonet.cluster.internal.RunningCluster;
import static java.util.Objects.requireNonNull;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobSubmission;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.support.internal.FileErrors;
import io.nonet.scenarios.workload.internal.AgentsView;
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

/**
 * A job that was submitted to Nomad.
 *
 * <p>Methods ask Nomad and Consul for the current state, and throw {@link io.nonet.client.ClientException} if these do not answer.
 *
 * <p>Waits and assertions are about the job as it was last submitted or scaled, through this object or in any other way. Allocations of
 * earlier versions never satisfy them, and a rollback fails them. A wait that can no longer succeed throws a {@link TaskEndedException} with
 * the cause, and one that reaches its limit a {@link org.awaitility.core.ConditionTimeoutException} with what it saw last. With its usual limit a wait also ends
 * once it is unlikely to succeed, and with one of your own only if it cannot. Methods that only
 * look, such as {@link #running} and {@link #healthy}, return the allocations of all versions.
 *
 * <p>A wait cannot succeed in these cases:
 *
 * <ul>
 *   <li>The job was stopped or purged, or its deployment has failed, is paused, or has canaries that wait for {@link #promote}.
 *   <li>A task's program is missing, or a task has failed and Nomad neither restarts nor reschedules it.
 *   <li>An allocation is missing, and for 4 s Nomad has had no plan to start one, while all clients are ready.
 * </ul>
 *
 * <p>It is unlikely to succeed in cases such as these:
 *
 * <ul>
 *   <li>The clients lack room or metadata, or are ineligible, and no batch job or drain is under way that could change that.
 *   <li>A lost copy has been on an isolated node for 45 s.
 *   <li>A task that never was healthy fails again and again.
 *   <li>A template waits for a key or variable that no task could write.
 * </ul>
 *
 * <p>Waits and assertions also look at the processes on the clients, for the drivers {@code docker}, {@code exec}, {@code java} and
 * {@code raw_exec}. An allocation without a process, or on an isolated node, is not healthy.
 */
public final class RunningJob {
    private final Cluster cluster;
    private final JobSpec spec;

    /** What Nonet has read from {@link #spec}. */
    final JobModel model;

    /** Stands for a version that was submitted in another way. It submits nothing. */
    public RunningJob(Cluster cluster, JobSpec spec) {
        this(cluster, spec, JobModel.of(spec));
    }

    RunningJob(Cluster cluster, JobSpec spec, JobModel model) {
        this.cluster = requireNonNull(cluster, "cluster");
        this.spec = requireNonNull(spec, "spec");
        this.model = model;
    }

    /**
     * Plans the job in a file, and submits it. Returns before allocations are placed.
     *
     * @throws JobFileException if the file is wrong, or the clients cannot run the job
     */
    public static RunningJob run(Cluster cluster, JobFile file) {
        return run(cluster, watched(cluster, file, PlannedJob.plan(cluster, file)));
    }

    /**
     * Works like {@link #run(Cluster, JobFile)}, but keeps the cluster's data, as {@code nonet up} does. It fills only volumes that are
     * empty, and replaces a key, variable or secret only by a value that differs from the one of the last such call.
     */
    public static RunningJob runKeepingData(Cluster cluster, JobFile file) {
        AdaptedJob job = AdaptedJob.of(file, cluster.topology(), one -> one.parse(cluster));
        KeptData data = KeptData.of(
                RunningCluster.of(cluster).directory(),
                file.needs().consulKeys().keySet(),
                file.needs().nomadVariables().keySet());
        return run(cluster, watched(cluster, file, PlannedJob.plan(cluster, job, List.of(), data)));
    }

    /** Submits a job without planning it, or a new version of the job with this id. Returns before allocations are placed. */
    public static RunningJob run(Cluster cluster, JobSpec spec) {
        JobSubmission submission =
                cluster.nomad().inNamespace(spec.namespace()).jobs().run(spec);
        JobVersion.choose(cluster, submission.jobModifyIndex());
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
        RunningJob job = runLasting(cluster, file);
        JobWaits waits = new JobWaits(job);
        waits.deployed(waits.deploymentLimit());
        return job;
    }

    /** Works like the overload above, but with another limit than ten minutes and the job's {@code healthy_deadline}. It counts from the submission. */
    public static RunningJob deploy(Cluster cluster, JobFile file, Duration limit) {
        RunningJob job = runLasting(cluster, file);
        JobWaits.limited(job).deployed(limit);
        return job;
    }

    private static RunningJob runLasting(Cluster cluster, JobFile file) {
        PlannedJob planned = PlannedJob.plan(cluster, file);
        if (planned.endsByItself()) {
            throw new JobFileException(
                    file.name() + ": a batch job has no deployment; use RunningJob.run and awaitCompletion");
        }
        return run(cluster, watched(cluster, file, planned));
    }

    /** Returns what to submit, and lets the job's gaps keep the test from passing. */
    private static JobSpec watched(Cluster cluster, JobFile file, PlannedJob planned) {
        LateChecks.addGaps(cluster.name(), new JobGaps(cluster, file.hcl(), planned)::find);
        return planned.spec();
    }

    /**
     * Waits until the job has the allocations that Nomad wants, its deployment has succeeded, and all have been healthy for their {@code
     * min_healthy_time}, and no other copy has a process. The job gets three minutes besides that time. During a fault of a client use {@link
     * #awaitHealthyWithout}. Canaries need {@link #promote} first.
     *
     * <p>A task that ends by itself within 12 s of its start fails a test of the JUnit extension at that test's end. Elsewhere this waits
     * for the 12 s.
     */
    public void awaitHealthy() {
        JobWaits waits = new JobWaits(this);
        waits.healthy(Set.of(), waits.healthLimit());
    }

    public void awaitHealthy(Duration limit) {
        JobWaits.limited(this).healthy(Set.of(), limit);
    }

    /**
     * Waits until the job is healthy, and none of its allocations is on this client. A copy there may still run, which the assertion
     * {@code withoutOverlap} finds.
     *
     * @throws IllegalArgumentException if the job has never had an allocation there
     */
    public void awaitHealthyWithout(NodeSpec client) {
        JobWaits waits = new JobWaits(this);
        waits.healthy(Set.of(client.name()), waits.healthLimit());
    }

    public void awaitHealthyWithout(NodeSpec client, Duration limit) {
        JobWaits.limited(this).healthy(Set.of(client.name()), limit);
    }

    /**
     * Waits up to ten minutes until a batch job has completed all its allocations.
     *
     * @throws TaskEndedException if it fails or is stopped
     * @throws IllegalStateException if it is of another type, or periodic or parameterized; see {@link #dispatch}
     */
    public void awaitCompletion() {
        new JobWaits(this).completed(JobWaits.LONG_LIMIT);
    }

    public void awaitCompletion(Duration limit) {
        JobWaits.limited(this).completed(limit);
    }

    /**
     * Waits until Nomad has given up the version that was last submitted, and has gone back to an earlier one by {@code auto_revert}. From
     * then on waits and assertions are about that one: {@code job.update(broken).awaitRollback().awaitHealthy()}.
     *
     * @throws TaskEndedException if the deployment ends in another way
     */
    public RunningJob awaitRollback() {
        JobWaits waits = new JobWaits(this);
        waits.rolledBack(waits.deploymentLimit());
        return current();
    }

    public RunningJob awaitRollback(Duration limit) {
        JobWaits.limited(this).rolledBack(limit);
        return current();
    }

    /**
     * Waits until the canaries are healthy, and promotes them. Returns before the other allocations are replaced.
     *
     * @throws IllegalStateException if the version has no canaries
     */
    public RunningJob promote() {
        JobWaits waits = new JobWaits(this);
        waits.promoted(waits.deploymentLimit());
        return this;
    }

    public RunningJob promote(Duration limit) {
        JobWaits.limited(this).promoted(limit);
        return this;
    }

    /** A client on which the job runs; waits up to 80 s until there is one. */
    public NodeSpec anyClient() {
        return cluster.topology()
                .node(new JobWaits(this)
                        .anyAllocation(false, WorkloadSteps.GET_HEALTHY)
                        .nodeName());
    }

    public NodeSpec anyClient(Duration limit) {
        return cluster.topology()
                .node(JobWaits.limited(this).anyAllocation(false, limit).nodeName());
    }

    /**
     * Starts clients that request a path from the job's service in Consul, once an instance of any version passes its checks. Returns
     * after the first answer, whether good or bad.
     *
     * <p>They send about ninety requests a second, and none to an address outside the cluster.
     *
     * @throws IllegalStateException if the job has no such service
     * @throws IllegalArgumentException if it has several services; see {@link TrafficRequest#withService}
     */
    public ServiceTraffic traffic(String path) {
        return traffic(TrafficRequest.of("GET", path));
    }

    /** Works like the overload above, but with another limit than 50 s for that instance. */
    public ServiceTraffic traffic(String path, Duration limit) {
        return traffic(TrafficRequest.of("GET", path), limit);
    }

    /** Starts such clients with a method, headers or a check of the answers' bodies, or for a certain service or tag. */
    public ServiceTraffic traffic(TrafficRequest request) {
        // Nomad goes by the agents, which may tell the servers later.
        return traffic(request, new JobWaits(this), AgentsView.KNOWN_TO_SERVERS);
    }

    public ServiceTraffic traffic(TrafficRequest request, Duration limit) {
        return traffic(request, JobWaits.limited(this), limit);
    }

    private ServiceTraffic traffic(TrafficRequest request, JobWaits waits, Duration limit) {
        String service = request.serviceIn(model);
        waits.passing(service, request, limit);
        ServiceTraffic traffic = ServiceTraffic.discovering(cluster, service, request, Optional.of(this));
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

    public Cluster cluster() {
        return cluster;
    }

    /** The version with which this object was made. */
    public JobSpec spec() {
        return spec;
    }

    /**
     * Submits a changed copy of {@link #spec}. Returns before allocations are placed.
     *
     * @throws IllegalArgumentException if Nomad has that version already
     */
    public RunningJob change(UnaryOperator<JobSpec> change) {
        return submitOther(change.apply(spec));
    }

    /** After a rollback, the version that Nomad has restored is another than the one that was last submitted. */
    private RunningJob submitOther(JobSpec next) {
        JobVersion before = JobVersion.current(cluster, next);
        boolean isChange =
                before.isGone() || before.isStopped() || before.rollback().isPresent();
        RunningJob submitted = run(cluster, next);
        if (!isChange && JobVersion.current(cluster, next).index() == before.index()) {
            throw new IllegalArgumentException(
                    "Job " + next.id() + " is the same as version " + before.number()
                            + ", so Nomad updates nothing. Change a variable or the file; RunningJob.run submits it all the same.");
        }
        return submitted;
    }

    /**
     * Plans and submits a new version. Returns before allocations are placed: {@code job.update(next).awaitHealthy()}.
     *
     * @throws JobFileException if the file is wrong or of another job, or the clients cannot run the job
     * @throws IllegalArgumentException if Nomad has that version already
     */
    public RunningJob update(JobFile file) {
        JobSpec next = watched(cluster, file, PlannedJob.plan(cluster, file));
        if (!next.id().equals(id()) || !next.namespace().equals(spec.namespace())) {
            throw new JobFileException(file.name() + ": expected job " + id() + " in namespace " + spec.namespace()
                    + ", found " + next.id() + " in " + next.namespace() + "; use RunningJob.run for another job");
        }
        return submitOther(next);
    }

    /**
     * Changes the count of the job's only group. Returns before allocations are placed or stopped: {@code job.scale(5).awaitHealthy()}.
     *
     * @throws IllegalStateException if it has several groups
     * @throws IllegalArgumentException if it has that count already
     * @throws ApiException if Nomad refuses it, as during a deployment, or beyond the limits of the group's {@code scaling}
     */
    public RunningJob scale(int count) {
        List<String> groups =
                current().model.groups().stream().map(GroupBlock::name).toList();
        if (groups.size() != 1) {
            throw new IllegalStateException(
                    "Job " + id() + " has the groups " + String.join(", ", groups) + "; name the one to scale");
        }
        return scale(groups.get(0), count);
    }

    /** Changes the count of one of the job's groups. */
    public RunningJob scale(String group, int count) {
        if (current().model.groups().stream().anyMatch(one -> one.name().equals(group) && one.count() == count)) {
            throw new IllegalArgumentException("Group " + group + " of job " + id() + " has the count " + count
                    + " already, so Nomad would scale nothing");
        }
        JobSubmission submission = nomad().jobs().scale(id(), group, count, "scaled by a test");
        JobVersion.choose(cluster, submission.jobModifyIndex());
        return current();
    }

    private RunningJob current() {
        JobVersion version = JobVersion.current(cluster, spec);
        return new RunningJob(cluster, version.spec(), version.model());
    }

    /**
     * Dispatches a parameterized job, or launches a periodic one now: {@code job.dispatch(Map.of("day", "monday")).awaitCompletion()}.
     *
     * @return the child, which is a job like any other
     * @throws IllegalStateException if the job is neither
     * @throws JobFileException if Nomad refuses the dispatch
     */
    public RunningJob dispatch(Map<String, String> meta, byte[] payload) {
        if (!model.isParent()) {
            throw new IllegalStateException("Job " + id() + " is neither parameterized nor periodic, and runs already");
        }
        return SubmittedJobs.launch(this, meta, payload, "Pass its meta and payload to dispatch().");
    }

    /** Dispatches the job without a payload. */
    public RunningJob dispatch(Map<String, String> meta) {
        return dispatch(meta, new byte[0]);
    }

    /** Dispatches the job without a payload and without meta. */
    public RunningJob dispatch() {
        return dispatch(Map.of());
    }

    /**
     * Starts the work of a job of any type: launches a periodic one now, and dispatches a parameterized one.
     *
     * @param with meta and payload for a parameterized job
     * @return the job that has the allocations, which for other jobs is this one
     * @throws JobFileException if Nomad refuses the dispatch, or the payload cannot be read
     */
    public RunningJob work(JobNeeds.Dispatch with) {
        try {
            byte[] payload = with.payload().isEmpty() || model.parameters().isEmpty()
                    ? new byte[0]
                    : Files.readAllBytes(with.payload().get());
            return SubmittedJobs.launch(
                    this, with.meta(), payload, "Set --payload FILE and --meta NAME=VALUE, or use JobNeeds.Dispatch.");
        } catch (IOException e) {
            throw new JobFileException(
                    "Cannot read the payload " + with.payload().orElseThrow() + ": " + FileErrors.reason(e), e);
        }
    }

    /**
     * What the tasks of the current version have written so far, as far as Nomad keeps it: for each task its stdout, and then its stderr.
     * It has allocations that have ended, but none whose client Nomad has lost. Does not wait, and is empty before a task has started.
     */
    public String logs() {
        return new JobTasks(this).logs(Optional.empty());
    }

    /** Returns the logs of the tasks of this name. */
    public String logs(String task) {
        return new JobTasks(this).logs(Optional.of(task));
    }

    /** Returns the logs of one task of an allocation of any version. */
    public String logs(Allocation allocation, String task) {
        return new JobTasks(this).logs(allocation, task);
    }

    /**
     * The text of a file in an allocation of the job's only group that runs or has completed. Waits for one as {@link #anyClient} does.
     *
     * @param path such as {@code alloc/data/x} or {@code TASK/local/x}; {@code local/x} is enough if the group has one main task
     * @throws ApiException if there is no such file, or it is in a task's {@code secrets}
     */
    public String file(String path) {
        return file(new JobTasks(this).anyAllocation(true), path);
    }

    public String file(Allocation allocation, String path) {
        return new JobTasks(this).file(allocation, path);
    }

    /** The names in a folder, which is found as a {@link #file} is. They are in order, and those of folders end with a slash. */
    public List<String> files(String folder) {
        return files(new JobTasks(this).anyAllocation(true), folder);
    }

    public List<String> files(Allocation allocation, String folder) {
        return new JobTasks(this).files(allocation, folder);
    }

    /**
     * Runs a command inside the job's main task, as {@code nomad alloc exec} does: without a shell and without input, for up to a minute.
     * Waits for an allocation as {@link #anyClient} does. An exit code other than 0 is a result, and no exception.
     *
     * @throws IllegalStateException if the job has several groups or main tasks
     * @throws ApiException if Nomad cannot start the command; most drivers give a missing program an exit code instead
     */
    public ExecResult exec(String... command) {
        JobTasks tasks = new JobTasks(this);
        Allocation allocation = tasks.anyAllocation(false);
        return exec(allocation, tasks.mainTask(allocation, "use exec(allocation, task, command)"), command);
    }

    /** Runs a command inside any task of an allocation. */
    public ExecResult exec(Allocation allocation, String task, String... command) {
        return exec(allocation, task, Duration.ofMinutes(1), command);
    }

    /** Works like the overload above, but with another limit. At the limit it throws an {@link io.nonet.client.ApiUnreachableException}. */
    public ExecResult exec(Allocation allocation, String task, Duration limit, String... command) {
        return new JobTasks(this).exec(allocation, task, limit, List.of(command));
    }

    /** Stops the job, and waits until Nomad has told all its allocations to stop. They may still run then. */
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

    /** Whether Nomad reports the job as dead: a batch job has finished, or was given up. */
    public boolean isOver() {
        return nomad().jobs()
                .read(id())
                .filter(job -> job.status().equals("dead"))
                .isPresent();
    }

    /** All allocations that Nomad still knows, also those that have ended. */
    public List<Allocation> allocations() {
        List<Allocation> all = nomad().jobs().history(id()).allocations();
        JobGaps.noteReconnections(cluster.timeline(), all);
        return all;
    }

    /** The allocations that run and should run by Nomad's word, without those on a machine whose power a fault has cut. */
    public List<Allocation> running() {
        ClientView faults = ClientView.ofFaults(cluster, model);
        return allocations().stream()
                .filter(one -> one.isMeantToRunAndDoes() && !faults.isOff(one))
                .toList();
    }

    /** The ids of those, as far as their machines have their processes. */
    public Set<String> runningIds() {
        List<Allocation> running = running();
        ClientView view = new ClientView(cluster, model, running);
        return running.stream()
                .filter(one -> view.whyNotRunning(one).isEmpty())
                .map(Allocation::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Those of {@link #running} on one client. Throws an {@link IllegalArgumentException} for another node, where nothing could run. */
    public List<Allocation> runningOn(NodeSpec client) {
        if (!client.is(Role.NOMAD_CLIENT)) {
            throw new IllegalArgumentException(client.name() + " is no Nomad client, so it never runs job " + id());
        }
        return running().stream()
                .filter(allocation -> allocation.nodeName().equals(client.name()))
                .toList();
    }

    /** The health of all allocations that Nomad still knows. Asks Consul first. */
    public List<AllocationHealth> health() {
        return new JobHealth(this).ofAllocations();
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
        return new JobHealth(this).servicesDown();
    }

    /** A client of any Nomad server, in the job's namespace. */
    public NomadClient nomad() {
        return cluster.nomad().inNamespace(spec.namespace());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RunningJob job && cluster.equals(job.cluster) && spec.equals(job.spec);
    }

    @Override
    public int hashCode() {
        return Objects.hash(cluster, spec);
    }

    @Override
    public String toString() {
        return "RunningJob[" + id() + "]";
    }
}
