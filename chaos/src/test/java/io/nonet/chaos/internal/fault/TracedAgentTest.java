package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.DiskFault.Failure;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TracedAgentTest {
    @Test
    void cannotBePausedOrStarved(@TempDir Path folder) {
        FaultInjector injector = new FaultInjector(TestingCluster.in(folder).cluster());
        Fault full = new DiskFault("consul-1", Service.CONSUL, Failure.FULL);
        injector.journal.locked(() -> {
            injector.journal.write(List.of(new ActiveFault("f1", full, Instant.EPOCH, Optional.empty())));
            return full;
        });

        for (Fault fault : List.of(
                new ProcessFault("consul-1", Service.CONSUL, Action.PAUSE),
                new CpuStarvationFault("consul-1", Agent.CONSUL))) {
            assertThatThrownBy(() -> injector.inject(fault))
                    .isInstanceOf(FaultException.class)
                    .hasMessage("consul-1/consul has the fault f1 disk-full. Heal it first.");
        }
    }

    @Test
    void starvedAgentIsNotCalledPaused(@TempDir Path folder) {
        FaultInjector injector = new FaultInjector(TestingCluster.in(folder).cluster());
        injector.journal.locked(
                () -> injector.journal.add(new CpuStarvationFault("consul-1", Agent.CONSUL), Instant.EPOCH));

        assertThatThrownBy(() -> injector.inject(new ProcessFault("consul-1", Service.CONSUL, Action.KILL)))
                .hasMessage("consul-1/consul has the fault f1 cpu-starvation. Heal it first.");
    }
}
