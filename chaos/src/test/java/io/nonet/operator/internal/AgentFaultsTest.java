package io.nonet.operator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.DiskFault.Failure;
import io.nonet.chaos.FullClientDisk;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.NamedNode;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import org.junit.jupiter.api.Test;

class AgentFaultsTest {
    private static final NamedNode SERVER = new NamedNode(Topology.nineNodes().node("consul-0"));
    private static final NamedNode CLIENT = new NamedNode(Topology.nineNodes().node("nomad-client-0"));

    @Test
    void defaultServiceIsNomadWhereItRuns() {
        assertThat(AgentFaults.pause(SERVER, null).service()).isEqualTo(Service.CONSUL);
        assertThat(AgentFaults.pause(CLIENT, null).service()).isEqualTo(Service.NOMAD);
    }

    @Test
    void unknownServiceListsTheAcceptedOnes() {
        assertThatThrownBy(() -> AgentFaults.pause(SERVER, "machine"))
                .hasMessage("service: expected consul, nomad, vault or dockerd, found machine");
    }

    @Test
    void diskIsTheAgentsOnAServerAndTheAllocationsOnAClient() {
        assertThat(AgentFaults.fullDisk(SERVER, null))
                .isEqualTo(new DiskFault("consul-0", Service.CONSUL, Failure.FULL));
        assertThat(AgentFaults.stalledDisk(SERVER, null))
                .isEqualTo(new DiskFault("consul-0", Service.CONSUL, Failure.STALL));
        assertThat(AgentFaults.fullDisk(CLIENT, null)).isEqualTo(new FullClientDisk("nomad-client-0"));
    }

    @Test
    void starvationHitsNomadUnlessConsulIsChosenOrAlone() {
        assertThat(AgentFaults.noCpu(CLIENT, null)).isEqualTo(new CpuStarvationFault("nomad-client-0", Agent.NOMAD));
        assertThat(AgentFaults.noFiles(CLIENT, null)).isEqualTo(new OpenFilesFault("nomad-client-0", Agent.NOMAD));
        assertThat(AgentFaults.noCpu(CLIENT, "consul"))
                .isEqualTo(new CpuStarvationFault("nomad-client-0", Agent.CONSUL));
        assertThat(AgentFaults.noCpu(SERVER, null)).isEqualTo(new CpuStarvationFault("consul-0", Agent.CONSUL));
    }
}
