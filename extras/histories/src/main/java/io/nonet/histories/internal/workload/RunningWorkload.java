package io.nonet.histories.internal.workload;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.histories.internal.history.Histories;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.judge.Budget;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.observe.Timeline;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/** A running workload; all its calls are recorded on the cluster's timeline. */
public final class RunningWorkload implements AutoCloseable {
    private final Workload workload;
    private final String prefix;
    private final Timeline timeline;
    private final WorkloadClients clients;
    private boolean closed;

    /**
     * Starts one client on each of several agents, each with a fixed rate.
     *
     * @param random decides what the clients ask; the timing is not reproducible
     * @throws io.nonet.client.ClientException if the workload cannot be set up in the cluster
     */
    public RunningWorkload(Workload workload, Cluster cluster, Machines machines, AgentSystems systems, Random random) {
        this.workload = workload;
        this.prefix = workload.word() + "/" + UUID.randomUUID().toString().substring(0, 8) + "/";
        this.timeline = cluster.timeline();
        this.clients = workload.clients.apply(new WorkloadContext(cluster, machines, systems, prefix, random));
    }

    /** The unique prefix of all its keys. */
    public String prefix() {
        return prefix;
    }

    /** The number of acknowledged calls with this key prefix that began after a time on the timeline. */
    public long acknowledgedSince(String keys, long nanos) {
        return acknowledgedBetween(keys, nanos, Long.MAX_VALUE);
    }

    /** The number of acknowledged calls with this key prefix that began after one time, and not after another. */
    public long acknowledgedBetween(String keys, long after, long to) {
        return Load.between(timeline.snapshot(), keys, after, to).acknowledged();
    }

    /**
     * Stops the clients and makes the final calls that a judgement needs, such as reading all values. The cluster must be ready. No
     * call is in progress when this returns.
     *
     * @return what failed, so that the history cannot be judged; empty if there is no problem
     */
    public Optional<String> settle() {
        clients.callers().close();
        return clients.finalCalls().get();
    }

    /** Makes the clients start no more calls; does not wait for those in progress. */
    public void stopCalls() {
        clients.callers().stop();
    }

    /** The history of its clients' calls so far. */
    public History history() {
        return Histories.of(timeline.snapshot(), workload.model()).only(prefix);
    }

    /** Judges the history so far by the guarantees of Consul and Nomad. */
    public Judgement judge(Budget budget) {
        return workload.judge(history(), prefix, budget);
    }

    /** The number of calls and their results, before and during faults. */
    public Load load() {
        return Load.of(timeline.snapshot(), prefix);
    }

    /** Stops the clients, and removes what they run in the cluster. Safe to repeat; waits if another thread is closing it. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        clients.callers().close();
        clients.cleanUp().run();
    }
}
