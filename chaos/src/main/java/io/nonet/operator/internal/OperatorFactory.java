package io.nonet.operator.internal;

import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import java.util.Optional;

/** Lets {@link Operator#on} find the implementation. */
public final class OperatorFactory implements Operator.Factory {
    @Override
    public Operator on(Cluster any) {
        RunningCluster cluster = RunningCluster.of(any);
        return new ClusterOperator(new Session(
                cluster, new FaultInjector(cluster), _ -> {}, false, Optional.empty(), true, ClusterOperator::new));
    }
}
