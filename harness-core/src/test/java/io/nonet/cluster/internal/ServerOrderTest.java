package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Service;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServerOrderTest {
    private static final List<NodeSpec> SERVERS = Topology.nineNodes().consulServers();

    @Test
    void staysWithTheFirstServerWhileNothingHitsIt() {
        assertThat(first(ofNode("process", "nomad"))).isEqualTo("consul-0");
        assertThat(first(ofLinks("drop", "consul-1", "consul-0", "consul-2"))).isEqualTo("consul-0");
    }

    @Test
    void leavesAServerThatIsOffCutOffOrSlowToReach() {
        assertThat(List.of(
                        ofNode("machine", ""),
                        ofNode("process", "consul"),
                        ofLinks("drop", "consul-0", "consul-1", "consul-2"),
                        ofLinks("refuse", "consul-0", "consul-1", "consul-2"),
                        ofLinks("latency", "consul-0", Link.HOST)))
                .map(ServerOrderTest::first)
                .containsOnly("consul-1");
    }

    private static String first(RecordedFault fault) {
        return new ServerOrder(SERVERS, Service.CONSUL, List.of(fault))
                .bestFirst(Optional.empty())
                .get(0)
                .name();
    }

    private static RecordedFault ofNode(String type, String service) {
        return new RecordedFault("f1", type, "consul-0", service, false, "", Set.of());
    }

    private static RecordedFault ofLinks(String effect, String from, String... to) {
        return new RecordedFault(
                "f1",
                "network",
                "",
                "",
                false,
                effect,
                Stream.of(to).map(other -> List.of(from, other)).collect(Collectors.toSet()));
    }
}
