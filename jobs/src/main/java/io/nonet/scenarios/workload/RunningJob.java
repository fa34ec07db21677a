package io.nonet.scenarios.workload;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.support.internal.Implementations;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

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
public interface RunningJob {

    /**
     * Plans the job in a file, and submits it. Returns before allocations are placed.
     *
     * @throws JobFileException if the file is wrong, or the clients cannot run the job
     */
    static RunningJob run(Cluster cluster, JobFile file) {
        return factory().run(cluster, file);
    }

    /** Submits a job without planning it, or a new version of the job with this id. Returns before allocations are placed. */
    static RunningJob run(Cluster cluster, JobSpec spec) {
        return factory().run(cluster, spec);
    }

    /**
     * Works like {@link #run(Cluster, JobFile)}, but keeps the cluster's data, as {@code nonet up} does. It fills only volumes that are
     * empty, and replaces a key, variable or secret only by a value that differs from the one of the last such call.
     */
    static RunningJob runKeepingData(Cluster cluster, JobFile file) {
        return factory().runKeepingData(cluster, file);
    }

    /**
     * Runs a service or system job, or a new version of it, and waits until it is deployed and healthy. Promotes healthy canaries. For a
     * batch job, use {@link #run(Cluster, JobFile)} and {@link #awaitCompletion}.
     *
     * @throws JobFileException if the file is wrong or of a batch job, or the clients cannot run the job
     * @throws TaskEndedException if the deployment fails, or Nomad gives up a task; the message has the task's last output
     */
    static RunningJob deploy(Cluster cluster, JobFile file) {
        return factory().deploy(cluster, file, Optional.empty());
    }

    /** Works like the overload above, but with another limit than ten minutes and the job's {@code healthy_deadline}. It counts from the submission. */
    static RunningJob deploy(Cluster cluster, JobFile file, Duration limit) {
        return factory().deploy(cluster, file, Optional.of(limit));
    }

    private static Factory factory() {
        return Implementations.of(Factory.class, "nonet-jobs");
    }

    /** What the static methods find as a service. */
    interface Factory {
        RunningJob run(Cluster cluster, JobFile file);

        RunningJob run(Cluster cluster, JobSpec spec);

        RunningJob runKeepingData(Cluster cluster, JobFile file);

        RunningJob deploy(Cluster cluster, JobFile file, Optional<Duration> limit);
    }

    /**
     * Waits until the job has the allocations that Nomad wants, its deployment has succeeded, and all have been healthy for their {@code
     * min_healthy_time}, and no other copy has a process. The job gets three minutes besides that time. During a fault of a client use {@link
     * #awaitHealthyWithout}. Canaries need {@link #promote} first.
     *
     * <p>A task that ends by itself within 12 s of its start fails a test of the JUnit extension at that test's end. Elsewhere this waits
     * for the 12 s.
     */
    void awaitHealthy();

    void awaitHealthy(Duration limit);

    /**
     * Waits until the job is healthy, and none of its allocations is on this client. A copy there may still run, which the assertion
     * {@code withoutOverlap} finds.
     *
     * @throws IllegalArgumentException if the job has never had an allocation there
     */
    void awaitHealthyWithout(NodeSpec client);

    void awaitHealthyWithout(NodeSpec client, Duration limit);

    /**
     * Waits up to ten minutes until a batch job has completed all its allocations.
     *
     * @throws TaskEndedException if it fails or is stopped
     * @throws IllegalStateException if it is of another type, or periodic or parameterized; see {@link #dispatch}
     */
    void awaitCompletion();

    void awaitCompletion(Duration limit);

    /**
     * Waits until Nomad has given up the version that was last submitted, and has gone back to an earlier one by {@code auto_revert}. From
     * then on waits and assertions are about that one: {@code job.update(broken).awaitRollback().awaitHealthy()}.
     *
     * @throws TaskEndedException if the deployment ends in another way
     */
    RunningJob awaitRollback();

    RunningJob awaitRollback(Duration limit);

    /**
     * Waits until the canaries are healthy, and promotes them. Returns before the other allocations are replaced.
     *
     * @throws IllegalStateException if the version has no canaries
     */
    RunningJob promote();

    RunningJob promote(Duration limit);

    /** A client on which the job runs; waits up to 80 s until there is one. */
    NodeSpec anyClient();

    NodeSpec anyClient(Duration limit);

    /**
     * Starts clients that request a path from the job's service in Consul, once an instance of any version passes its checks. Returns
     * after the first answer, whether good or bad.
     *
     * <p>They send about ninety requests a second, and none to an address outside the cluster.
     *
     * @throws IllegalStateException if the job has no such service
     * @throws IllegalArgumentException if it has several services; see {@link TrafficRequest#withService}
     */
    ServiceTraffic traffic(String path);

    /** Works like the overload above, but with another limit than 50 s for that instance. */
    ServiceTraffic traffic(String path, Duration limit);

    /** Starts such clients with a method, headers or a check of the answers' bodies, or for a certain service or tag. */
    ServiceTraffic traffic(TrafficRequest request);

    ServiceTraffic traffic(TrafficRequest request, Duration limit);

    String id();

    Cluster cluster();

    /** The version with which this object was made. */
    JobSpec spec();

    /**
     * Submits a changed copy of {@link #spec}. Returns before allocations are placed.
     *
     * @throws IllegalArgumentException if Nomad has that version already
     */
    RunningJob change(UnaryOperator<JobSpec> change);

    /**
     * Plans and submits a new version. Returns before allocations are placed: {@code job.update(next).awaitHealthy()}.
     *
     * @throws JobFileException if the file is wrong or of another job, or the clients cannot run the job
     * @throws IllegalArgumentException if Nomad has that version already
     */
    RunningJob update(JobFile file);

    /**
     * Changes the count of the job's only group. Returns before allocations are placed or stopped: {@code job.scale(5).awaitHealthy()}.
     *
     * @throws IllegalStateException if it has several groups
     * @throws IllegalArgumentException if it has that count already
     * @throws ApiException if Nomad refuses it, as during a deployment, or beyond the limits of the group's {@code scaling}
     */
    RunningJob scale(int count);

    /** Changes the count of one of the job's groups. */
    RunningJob scale(String group, int count);

    /**
     * Dispatches a parameterized job, or launches a periodic one now: {@code job.dispatch(Map.of("day", "monday")).awaitCompletion()}.
     *
     * @return the child, which is a job like any other
     * @throws IllegalStateException if the job is neither
     * @throws JobFileException if Nomad refuses the dispatch
     */
    RunningJob dispatch(Map<String, String> meta, byte[] payload);

    /** Dispatches the job without a payload. */
    RunningJob dispatch(Map<String, String> meta);

    /** Dispatches the job without a payload and without meta. */
    RunningJob dispatch();

    /**
     * Starts the work of a job of any type: launches a periodic one now, and dispatches a parameterized one.
     *
     * @param with meta and payload for a parameterized job
     * @return the job that has the allocations, which for other jobs is this one
     * @throws JobFileException if Nomad refuses the dispatch, or the payload cannot be read
     */
    RunningJob work(JobNeeds.Dispatch with);

    /**
     * What the tasks of the current version have written so far, as far as Nomad keeps it: for each task its stdout, and then its stderr.
     * It has allocations that have ended, but none whose client Nomad has lost. Does not wait, and is empty before a task has started.
     */
    String logs();

    /** Returns the logs of the tasks of this name. */
    String logs(String task);

    /** Returns the logs of one task of an allocation of any version. */
    String logs(Allocation allocation, String task);

    /**
     * The text of a file in an allocation of the job's only group that runs or has completed. Waits for one as {@link #anyClient} does.
     *
     * @param path such as {@code alloc/data/x} or {@code TASK/local/x}; {@code local/x} is enough if the group has one main task
     * @throws ApiException if there is no such file, or it is in a task's {@code secrets}
     */
    String file(String path);

    String file(Allocation allocation, String path);

    /** The names in a folder, which is found as a {@link #file} is. They are in order, and those of folders end with a slash. */
    List<String> files(String folder);

    List<String> files(Allocation allocation, String folder);

    /**
     * Runs a command inside the job's main task, as {@code nomad alloc exec} does: without a shell and without input, for up to a minute.
     * Waits for an allocation as {@link #anyClient} does. An exit code other than 0 is a result, and no exception.
     *
     * @throws IllegalStateException if the job has several groups or main tasks
     * @throws ApiException if Nomad cannot start the command; most drivers give a missing program an exit code instead
     */
    ExecResult exec(String... command);

    /** Runs a command inside any task of an allocation. */
    ExecResult exec(Allocation allocation, String task, String... command);

    /** Works like the overload above, but with another limit. At the limit it throws an {@link io.nonet.client.ApiUnreachableException}. */
    ExecResult exec(Allocation allocation, String task, Duration limit, String... command);

    /** Stops the job, and waits until Nomad has told all its allocations to stop. They may still run then. */
    void stop(Duration limit);

    /** Whether Nomad reports the job as dead: a batch job has finished, or was given up. */
    boolean isOver();

    /** All allocations that Nomad still knows, also those that have ended. */
    List<Allocation> allocations();

    /** The allocations that run and should run by Nomad's word, without those on a machine whose power a fault has cut. */
    List<Allocation> running();

    /** The ids of those, as far as their machines have their processes. */
    Set<String> runningIds();

    /** Those of {@link #running} on one client. Throws an {@link IllegalArgumentException} for another node, where nothing could run. */
    List<Allocation> runningOn(NodeSpec client);

    /** The health of all allocations that Nomad still knows. Asks Consul first. */
    List<AllocationHealth> health();

    /** The running allocations whose services pass their checks at this moment. Only {@link #awaitHealthy} shows that they stay up. */
    List<Allocation> healthy();

    /** The deployment of the newest version that has one; empty for jobs without deployments, such as batch jobs. */
    Optional<Deployment> deployment();

    /** The names of the job's services in Consul. Variables that only clients know are left, such as <code>${meta.rack}</code>. */
    List<String> services();

    /**
     * The names of the job's services that have no healthy instance now. In Consul an instance must pass its checks; with the provider
     * {@code nomad} its allocation must be healthy.
     */
    Set<String> servicesDown();

    /** A client of any Nomad server, in the job's namespace. */
    NomadClient nomad();
}
