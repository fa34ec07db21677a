package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupsInLabelsTest {
    private static final Subnet SUBNET = Subnet.parse("10.83.7.0/24");

    @Test
    void aClusterIsFoundAgainWithAllItsSettings() {
        Topology.Builder builder = Topology.builder()
                .subnet(SUBNET)
                .layout(Layout.THREE)
                .acl(true)
                .plainApi(true)
                .group(NodeGroup.named("edge")
                        .runs(Role.NOMAD_CLIENT)
                        .datacenter("east")
                        .nodeClass("big")
                        .pool("gpu")
                        .meta("a", "\"")
                        .drivers(Driver.EXEC)
                        .hostVolume(new HostVolume("data", "/srv/d", true))
                        .hostNetwork("public")
                        .cpu(500)
                        .memory(600)
                        .privileged(true)
                        .capability("sys_nice"));

        for (Topology topology : List.of(builder.build(), builder.consul(false).build())) {
            assertThat(TopologyText.read("nonet", TopologyText.write(topology, Addresses.assign(topology, SUBNET))))
                    .contains(topology);
        }
    }
}
