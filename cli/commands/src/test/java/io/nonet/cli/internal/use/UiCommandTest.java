package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.TestingMachine;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.WebInterfaces;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UiCommandTest {
    private static final Topology TOPOLOGY = Topology.nineNodes();
    private static final Machine CONSUL = machine(TOPOLOGY.consulServers().get(0), 31000);
    private static final Machine NOMAD = machine(TOPOLOGY.nomadServers().get(0), 32000);

    @Test
    void printsThePasswordAndKnowsTheAddressesOfBothUis() {
        WebInterfaces web = WebInterfaces.of(CONSUL, NOMAD);

        assertThat(UiCommand.instructions("blue", Path.of("/a/operator.p12"), Path.of("/a/ca.pem"), "secret"))
                .contains("Password     secret")
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
        assertThat(web.consul()).isEqualTo(URI.create(CONSUL.consul() + "/ui/"));
        assertThat(web.nomad()).isEqualTo(URI.create(NOMAD.nomad().orElseThrow() + "/ui/"));
    }

    @Test
    void refusesAMachineWithoutNomad() {
        assertThatThrownBy(() -> WebInterfaces.of(CONSUL, CONSUL))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("consul-0 is a consul-server");
    }

    private static Machine machine(NodeSpec node, int port) {
        return new TestingMachine(node, "10.83.7.11", port, true);
    }
}
