package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMechanismTest {
    @Test
    void anInjectionFailsWithTheErrorOfItsScript(@TempDir Path folder) {
        TestingCluster testing = TestingCluster.in(folder);
        testing.machine("consul-1").fails("sh: prlimit: not found");
        FaultInjector injector = new FaultInjector(testing.cluster());

        for (Fault fault : List.of(
                new OpenFilesFault("consul-1", Agent.CONSUL),
                new CpuStarvationFault("consul-1", Agent.CONSUL),
                new DiskFault("consul-1", Service.CONSUL, DiskFault.Failure.FULL))) {
            assertThatThrownBy(injector.faults.mechanism(fault)::inject)
                    .isInstanceOf(MachineException.class)
                    .hasMessageContainingAll("consul-1", "prlimit: not found");
        }
    }
}
