package io.nonet.scenarios.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.Node.LastDrain;
import io.nonet.client.nomad.Nodes;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.MachineProcess;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.State;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Drains a client, as steps of a test. */
public record Drain(RunningCluster cluster, Story story, NodeSpec node, DrainSpec spec) implements ClusterStory {
    /** After the deadline the last tasks are stopped: time for {@code shutdown_delay}, {@code kill_timeout} and status updates. */
    private static final Duration AFTER_DEADLINE = Duration.ofMinutes(1);
    /** The time allowed for drains without a deadline, or with an early one. */
    private static final Duration SHORTEST_LIMIT = Duration.ofMinutes(2);

    /** Starts the drain, and returns once Nomad knows it. */
    public void begin() {
        step("drain " + node.name(), () -> nodes().drain(id(), spec));
        cluster.timeline().record(new NodeState(node.name(), Optional.empty(), State.DRAINED));
    }

    /**
     * Waits until Nomad reports the drain as complete, and then until all allocations on the client have ended.
     *
     * <p>Nomad 1.4.3 reports completion as soon as it has told the last allocation to stop (nomad issue 14293, fixed in 1.4.8). How much
     * earlier that is gets measured.
     */
    public void awaitComplete() {
        step(
                "wait until Nomad reports the drain of " + node.name() + " as complete",
                await("a complete drain", limit()),
                () -> assertThat(isOver()).isTrue());
        long over = now();
        step(
                "wait until all allocations on " + node.name() + " have ended",
                await("the end of all allocations", limit()),
                () -> assertThat(running()).extracting(Allocation::name).isEmpty());
        measure("drain-reported-complete-early-by", (now() - over) / 1e9, "s");
    }

    private Duration limit() {
        return Collections.max(List.of(SHORTEST_LIMIT, spec.deadline().plus(AFTER_DEADLINE)));
    }

    private boolean isOver() {
        LastDrain last = nodes().read(id()).orElseThrow().lastDrain();
        return last != null
                && last.status().equals("complete")
                && !registered(node).drain();
    }

    /** Checks after the drain that no task process is left, but those of system jobs that stay. */
    public void checkNoTaskRuns() {
        check(
                "no drained task still runs on the client",
                () -> assertThat(taskProcesses())
                        .as("task processes on %s", node.name())
                        .hasSize(spec.ignoreSystemJobs() ? systemJobs().size() : 0));
    }

    /** Makes the client eligible for new work. */
    public void end() {
        step("make " + node.name() + " eligible again", () -> {
            nodes().setEligible(id(), true);
            new Workarounds(cluster.topology(), cluster.nomad()).evaluateSkippedJobs(cluster.timeline());
        });
        cluster.timeline().record(new NodeState(node.name(), Optional.empty(), State.UP));
    }

    /** The client's allocations that have not ended, without those of system jobs if the drain ignores these. */
    public List<Allocation> running() {
        Set<String> staying = spec.ignoreSystemJobs() ? systemJobs() : Set.of();
        return nodes().allocations(id()).stream()
                .filter(allocation -> !allocation.isEnded() && !staying.contains(allocation.jobId()))
                .toList();
    }

    private Set<String> systemJobs() {
        return cluster.nomad().inNamespace("*").jobs().list().stream()
                .filter(job -> job.type().equals("system"))
                .map(JobStub::id)
                .collect(Collectors.toSet());
    }

    /** One process for each task on the client, even if Nomad no longer knows it: its executor, or the shim of its container. */
    private List<MachineProcess> taskProcesses() {
        return MachineProcess.matching(cluster.machines().of(node), MachineProcess.EXECUTOR + "|containerd-shim");
    }

    private String id() {
        return registered(node).id();
    }

    private Nodes nodes() {
        return cluster.nomad().nodes();
    }
}
