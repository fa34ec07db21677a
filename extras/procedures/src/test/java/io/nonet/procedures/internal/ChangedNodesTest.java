package io.nonet.procedures.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.TopologyText;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.LinkTable;
import io.nonet.topology.internal.ListenedLink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ChangedNodesTest {
    private static final Subnet SUBNET = Subnet.parse("10.64.0.0/26");

    @Test
    void linksKeepTheirPortsNamesAreNewAndTheLabelHasItAll() {
        Random random = new Random(1);
        Topology topology = Topology.builder().subnet(SUBNET).build();
        Addresses addresses = Addresses.assign(topology, SUBNET);
        Set<String> names = new HashSet<>(addresses.byNode().keySet());
        for (int change = 0; change < 30; change++) {
            List<NodeSpec> nodes = new ArrayList<>(topology.nodes());
            NodeSpec some = nodes.get(random.nextInt(nodes.size()));
            int alike = topology.nodes(some.role()).size();
            if (alike == 1 || (alike < 5 && random.nextBoolean())) {
                NodeSpec added = new NodeSpec(NodeChanger.nextName(topology, some), some.role());
                assertThat(names.add(added.name())).isTrue();
                nodes.add(nodes.indexOf(some), added);
                addresses = addresses.withNewAddress(added);
            } else {
                nodes.remove(some);
                addresses = addresses.without(some);
            }
            Map<Link, Integer> before = ports(topology);
            topology = topology.withNodes(nodes);

            ports(topology).forEach((link, port) -> assertThat(port).isEqualTo(before.getOrDefault(link, port)));
            LinkTable table = LinkTable.of(topology);
            nodes.forEach(node ->
                    assertThat(table.at(node)).map(ListenedLink::listenPort).doesNotHaveDuplicates());
            String text = TopologyText.write(topology, addresses);
            assertThat(TopologyText.read(topology.name(), text)).contains(topology);
            assertThat(TopologyText.addresses(topology, text)).isEqualTo(addresses);
        }
    }

    private static Map<Link, Integer> ports(Topology topology) {
        return LinkTable.of(topology).all().stream()
                .collect(Collectors.toMap(ListenedLink::link, ListenedLink::listenPort));
    }
}
