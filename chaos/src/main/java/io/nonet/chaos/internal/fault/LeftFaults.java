package io.nonet.chaos.internal.fault;

import io.nonet.chaos.Injections;
import io.nonet.cluster.internal.reset.FaultHealer;
import io.nonet.cluster.internal.running.RunningCluster;
import java.util.List;

/** Lets the reset between tests heal faults. */
public final class LeftFaults implements FaultHealer {
    @Override
    public void heal(RunningCluster cluster, List<String> ids) {
        injections(cluster, ids).heal();
    }

    @Override
    public void healAndVerify(RunningCluster cluster, List<String> ids) {
        Injections left = injections(cluster, ids);
        left.heal();
        left.awaitHealed();
    }

    private static Injections injections(RunningCluster cluster, List<String> ids) {
        FaultInjector injector = new FaultInjector(cluster);
        return InjectionGroup.of(
                ids.stream().flatMap(id -> injector.injection(id).stream()).toList());
    }
}
