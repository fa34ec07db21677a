package io.nonet.histories.internal.workload;

import io.nonet.cluster.internal.RepeatedWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The running clients of a {@link Workload}, which call Consul or Nomad while faults are injected.
 *
 * @param callers the clients that stop before the final calls
 * @param finalCalls makes the final calls, such as reading all values; returns what failed, if anything
 * @param cleanUp removes from the cluster what the clients have created
 */
record WorkloadClients(RepeatedWork callers, Supplier<Optional<String>> finalCalls, Runnable cleanUp) {
    /** Between an answer and the client's next call; gives about ten calls a second for each client. */
    static final Duration PAUSE = Duration.ofMillis(80);

    /** Starts clients without final calls. */
    static WorkloadClients start(List<Runnable> callers) {
        return new WorkloadClients(RepeatedWork.start(PAUSE, callers), Optional::empty, () -> {});
    }
}
