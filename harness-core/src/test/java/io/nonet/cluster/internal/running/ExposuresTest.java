package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.InspectContainerResponse;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.ContainerState;

/** What {@code Cluster.expose} refuses. {@code ExposeIT} has what needs a cluster. */
class ExposuresTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "db.service.consul", "-db", "db-", "my db", "db:5432"})
    void refusesANameThatDnsCannotResolve(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster(Topology.nineNodes()).expose(name, 8080))
                .withMessageContainingAll("Cannot expose \"" + name + "\"", "such as db for db.service.consul");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 65_536})
    void refusesANumberThatIsNoPort(int port) {
        Cluster cluster = cluster(Topology.nineNodes());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.expose("db", port, 80))
                .withMessageContaining(port + " is no TCP port");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.expose("db", 80, port))
                .withMessageContaining(port + " is no TCP port");
    }

    @Test
    void refusesAProviderWithoutGateways() {
        assertThatThrownBy(() -> cluster(Topology.nineNodes()).expose("db", 8080))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll("a cluster on here have no way to this host", "run db as a job");
    }

    @Test
    void refusesAClusterWithoutConsul() {
        Topology nomadAlone = Topology.builder().consul(false).build();

        assertThatThrownBy(() -> cluster(nomadAlone).expose("db", 8080))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll("Cannot expose db", "has no Consul");
    }

    @Test
    void refusesToGuessAContainersPort() {
        Cluster cluster = cluster(Topology.nineNodes());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.expose("db", new TestingContainer(true, Map.of())))
                .withMessageContainingAll("exposes no port", "withExposedPorts");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.expose("mq", new TestingContainer(true, Map.of(5672, 1, 15672, 2))))
                .withMessageContainingAll("[5672, 15672]", "expose(\"mq\", container, 5672)");
    }

    @Test
    void refusesAContainerThatDoesNotRunOrLacksThePort() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        ExposedTarget.ContainerPort.of("db", new TestingContainer(false, Map.of(5432, 1)))
                                ::requireListening)
                .withMessageContainingAll("does not run", "start()");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        new ExposedTarget.ContainerPort("db", new TestingContainer(true, Map.of(5432, 1)), 32768)
                                ::requireListening)
                .withMessageContaining("does not publish port 32768; it exposes [5432]");
    }

    @Test
    void refusesAPortWhoseServerHasStopped() throws IOException {
        ExposedTarget ofHost;
        ExposedTarget ofContainer;
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            ofHost = new ExposedTarget.HostPort("payments", server.getLocalPort());
            ofContainer = ExposedTarget.ContainerPort.of(
                    "db", new TestingContainer(true, Map.of(5432, server.getLocalPort())));
            ofHost.requireListening();
            ofContainer.requireListening();
        }

        assertThatIllegalArgumentException()
                .isThrownBy(ofHost::requireListening)
                .withMessageContaining("nothing listens on 127.0.0.1:");
        assertThatIllegalArgumentException()
                .isThrownBy(ofContainer::requireListening)
                .withMessageContaining("nothing listens on port 5432 of the container");
    }

    @Test
    void followsAContainerToItsNewPortAndNeverCallsTheOldOne() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Map<Integer, Integer> ports = new TreeMap<>();
            var target = new ExposedTarget.ContainerPort("db", new TestingContainer(true, ports), 5432);
            assertThatThrownBy(target::connect).isInstanceOf(IOException.class).hasMessageContaining("stopped");

            ports.put(5432, server.getLocalPort());
            try (Socket socket = target.connect()) {
                assertThat(socket.getPort()).isEqualTo(server.getLocalPort());
            }
        }
    }

    private Cluster cluster(Topology topology) {
        return StandingCluster.of(topology, folder, Unused::new, System::nanoTime);
    }

    private record Unused(NodeSpec node) implements PartialMachine {}

    /** @param ports the mapped port of each exposed one */
    private record TestingContainer(boolean isRunning, Map<Integer, Integer> ports) implements ContainerState {
        @Override
        public List<Integer> getExposedPorts() {
            return ports.keySet().stream().sorted().toList();
        }

        @Override
        public String getHost() {
            return "127.0.0.1";
        }

        @Override
        public Integer getMappedPort(int port) {
            Integer mapped = ports.get(port);
            if (mapped == null) {
                throw new IllegalArgumentException("Requested port (" + port + ") is not mapped");
            }
            return mapped;
        }

        @Override
        public InspectContainerResponse getContainerInfo() {
            throw new UnsupportedOperationException();
        }
    }
}
