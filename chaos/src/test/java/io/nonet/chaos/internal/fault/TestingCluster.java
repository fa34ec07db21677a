package io.nonet.chaos.internal.fault;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.StandingCluster;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** A cluster of nine nodes with fake machines and no agents. */
public record TestingCluster(RunningCluster cluster) {
    public static TestingCluster in(Path folder) {
        AtomicLong clockOffset = new AtomicLong();
        return new TestingCluster(StandingCluster.of(
                folder, node -> new TestingMachine(node, clockOffset), () -> System.nanoTime() + clockOffset.get()));
    }

    public TestingMachine machine(String node) {
        return (TestingMachine) cluster.machines().of(node);
    }
}
