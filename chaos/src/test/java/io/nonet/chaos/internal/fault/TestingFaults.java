package io.nonet.chaos.internal.fault;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.running.RunningCluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Fake faults that only record calls. The rest of their life cycle is real. */
public final class TestingFaults {
    private final List<String> calls = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private Runnable onInject = () -> {};

    /** Fake faults for this cluster. */
    public FaultInjector on(Cluster cluster) {
        return new FaultInjector(RunningCluster.of(cluster), _ -> fault -> new FakeMechanism(fault.kind()));
    }

    /** The calls so far, such as {@code prove kill}. */
    public synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    /** Records a call, and fails if {@link #fail} was called for it. */
    public synchronized void record(String call) {
        calls.add(call);
        if (failing.contains(call)) {
            throw new MachineException("consul-0", "no " + call);
        }
    }

    /** Lets this call fail from now on. */
    public void fail(String call) {
        failing.add(call);
    }

    /** Sets an action that runs before each injection. */
    public void onInject(Runnable action) {
        onInject = action;
    }

    private final class FakeMechanism extends Mechanism {
        private final String kind;

        FakeMechanism(String kind) {
            this.kind = kind;
        }

        @Override
        void checkApplies() {
            onInject.run();
        }

        @Override
        void checkBefore() {
            record("inject " + kind);
        }

        @Override
        void inject() {}

        @Override
        boolean isLost() {
            return false;
        }

        @Override
        void heal() {
            record("heal " + kind);
        }

        @Override
        String awaitEffect() {
            record("prove " + kind);
            return "it has an effect";
        }

        @Override
        String awaitHealed() {
            record("prove heal of " + kind);
            return "it is gone";
        }
    }
}
