package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.ApiRequest;
import io.nonet.client.internal.MayBeAbsent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An allocation: one instance of a task group, placed on a node.
 *
 * @param name {@code job.group[number]}
 * @param jobVersion the version of the job it runs; null in events
 * @param desiredStatus what the servers want: {@code run}, {@code stop} or {@code evict}
 * @param clientStatus what the node reports: {@code pending}, {@code running}, {@code complete}, {@code failed}, {@code
 *     lost} or {@code unknown}
 * @param taskStates the states of its tasks by name; empty until the node reports
 * @param deploymentStatus its health in a deployment; null until it is known
 * @param deploymentId empty in lists
 * @param previousAllocation the allocation it replaces; empty if there is none, and in lists
 * @param nextAllocation the allocation that replaces it; empty if there is none, and in lists
 * @param preemptedByAllocation the allocation that preempted it; empty if there is none
 * @param job its job; null in lists
 * @param allocModifyIndex the Raft index at which the servers last changed its desired state; 0 in lists
 */
public record Allocation(
        String id,
        @MayBeAbsent @JsonProperty("EvalID") String evaluationId,
        String name,
        String nodeId,
        String nodeName,
        String jobId,
        @MayBeAbsent @Nullable Long jobVersion,
        String taskGroup,
        String desiredStatus,
        @MayBeAbsent String desiredDescription,
        String clientStatus,
        @MayBeAbsent String clientDescription,
        @MayBeAbsent Map<String, TaskState> taskStates,
        @MayBeAbsent @Nullable DeploymentHealth deploymentStatus,
        @MayBeAbsent String deploymentId,
        @MayBeAbsent String previousAllocation,
        @MayBeAbsent String nextAllocation,
        @MayBeAbsent String preemptedByAllocation,
        @MayBeAbsent @Nullable Job job,
        @Nullable Instant createTime,
        @MayBeAbsent @Nullable Instant modifyTime,
        long createIndex,
        @MayBeAbsent long modifyIndex,
        @MayBeAbsent long allocModifyIndex) {

    private static final Set<String> ENDED = Set.of("complete", "failed", "lost");

    public Allocation {
        taskStates = Map.copyOf(taskStates);
        // A list has the number, a single allocation has the job instead.
        jobVersion = job == null ? jobVersion : Long.valueOf(job.version());
    }

    /** Sends a request for a list in the short form, which has all its fields even if they are empty. */
    static List<Allocation> stubs(ApiRequest request) {
        return request.needing(
                        "JobVersion", "DesiredDescription", "TaskStates", "DeploymentStatus", "PreemptedByAllocation")
                .send()
                .listOf(Allocation.class);
    }

    /** Makes a request require the fields of the long form, in which Nomad leaves out all that are empty. */
    static ApiRequest inFull(ApiRequest request) {
        return request.needing("Job", "AllocModifyIndex");
    }

    /** Whether its node reports it as running. */
    public boolean isRunning() {
        return clientStatus.equals("running");
    }

    /** Whether it runs, and the servers have not told it to stop. */
    public boolean isMeantToRunAndDoes() {
        return isRunning() && desiredStatus.equals("run");
    }

    /** Whether it has ended: complete, failed or lost. */
    public boolean isEnded() {
        return ENDED.contains(clientStatus);
    }

    /** The allocation's health in a deployment, which is null until it is known. */
    public record DeploymentHealth(@Nullable Boolean healthy, boolean canary) {}
}
