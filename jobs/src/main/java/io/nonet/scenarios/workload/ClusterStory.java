package io.nonet.scenarios.workload;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.internal.ShippedJobs;
import io.nonet.chaos.link.Partition;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.Story;
import io.nonet.observe.Bound;
import io.nonet.operator.Operator;
import io.nonet.support.internal.Resources;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/**
 * The steps, checks and waits with which a test on a cluster is written. A {@link Story} records each for the report. A scenario implements
 * this, so it reads like its report:
 *
 * <pre>{@code
 * try (var cut = inject("cut the leader off", fault)) {
 *     premise("the fault took effect", cut::awaitEffect);
 *     check("the job is healthy", await("a healthy job", SOON), () -> assertThat(job).hasHealthyAllocations(3));
 * }
 * }</pre>
 */
public interface ClusterStory {
    /** Time limit for everything that waits for no timeout of the cluster. */
    Duration SOON = Polling.SOON;

    Cluster cluster();

    Story story();

    /** Does to the cluster what the commands do, such as a drain or an upgrade. */
    default Operator operator() {
        return Operator.on(cluster());
    }

    default <T> T step(String description, Supplier<T> action) {
        return story().step(description, action);
    }

    default void step(String description, Runnable action) {
        story().step(description, action);
    }

    default void step(String description, ConditionFactory wait, ThrowingRunnable assertion) {
        story().step(description, () -> wait.untilAsserted(assertion));
    }

    default void check(String name, Runnable expectation) {
        story().check(name, expectation);
    }

    default void check(String name, ConditionFactory wait, ThrowingRunnable assertion) {
        story().check(name, () -> wait.untilAsserted(assertion));
    }

    default void premise(String name, Runnable expectation) {
        story().premise(name, expectation);
    }

    default void premise(String name, ConditionFactory wait, ThrowingRunnable assertion) {
        story().premise(name, () -> wait.untilAsserted(assertion));
    }

    default void measure(String name, double value, String unit) {
        story().measure(name, value, unit);
    }

    default void measure(String name, Duration value, Bound bound) {
        story().measure(name, value, bound);
    }

    /** A wait that checks until the limit, and ignores agents that do not answer; see {@link Polling#await}. */
    default ConditionFactory await(String alias, Duration limit) {
        return Polling.await(alias, limit);
    }

    default Injection inject(String description, Fault fault) {
        return step(
                description,
                () -> operator().withoutWaiting().inject(fault).each().get(0));
    }

    /** The links between a node and all others, for a network fault. */
    default Partition isolate(NodeSpec node) {
        return Partition.isolate(cluster().topology(), node.name());
    }

    /** One of the jobs in this artifact, such as {@code web}, for the datacenters, pools and drivers of the cluster's clients. */
    default JobSpec shipped(String job) {
        String text = Resources.text(ClusterStory.class, "/jobs/" + job + ".nomad");
        return ShippedJobs.fit(
                cluster().nomad().jobs().parse(text, false),
                cluster(),
                RunningCluster.of(cluster()).machines());
    }

    /** Runs a job as a step; see {@link RunningJob#run(Cluster, JobSpec)}. */
    default RunningJob run(JobSpec job) {
        return step("run job " + job.id(), () -> RunningJob.run(cluster(), job));
    }

    /** Waits until the cluster is ready. Nonet repairs it only if it does not heal by itself, and then warns. */
    default void awaitReady() {
        step(
                "wait until the cluster is ready",
                () -> RunningCluster.of(cluster()).readiness().check().heal(Polling.READY_AGAIN));
    }

    /** This moment of the timeline, in nanoseconds. */
    default long now() {
        return cluster().timeline().nanos();
    }

    /** The time since a moment of the timeline. */
    default Duration since(long nanos) {
        return cluster().timeline().since(nanos);
    }

    default List<NodeSpec> clients() {
        return cluster().topology().nomadClients();
    }

    /** A client's current registration with Nomad's servers. */
    default NodeStub registered(NodeSpec client) {
        return cluster().nomad().nodes().current(client.name()).orElseThrow();
    }

    default List<NodeSpec> without(NodeSpec node, List<NodeSpec> nodes) {
        return nodes.stream().filter(each -> !each.equals(node)).toList();
    }

    default List<String> names(List<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).toList();
    }

    /** Finds the leader that all servers of a system agree on, as a step. */
    default NodeSpec leader(Agent agent) {
        return step(
                "find the leader that all servers agree on",
                () -> RunningCluster.of(cluster()).systems().of(agent).leader());
    }
}
