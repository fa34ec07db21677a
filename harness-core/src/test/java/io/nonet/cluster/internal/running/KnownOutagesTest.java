package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.CurrentTopology;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownOutagesTest {
    private static final Topology TOPOLOGY = Topology.nineNodes();
    private static final NodeSpec NODE = TOPOLOGY.node("consul-0");

    @TempDir
    Path folder;

    /** A machine whose supervisor says the same of each service. */
    private record FakeMachine(NodeSpec node, boolean isUp, String status) implements PartialMachine {
        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            return new ExecResult(0, status, "");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run: consul: (pid 7) 9s; run: log: (pid 6) 9s         | false
            run: consul: (pid 7) 9s; run: log: (pid 6) 9s, paused | false
            run: consul: (pid 7) 9s, paused; run: log: (pid 6) 9s | true
            down: consul: 2s; run: log: (pid 6) 9s                | true
            """)
    void aStoppedOrFrozenAgentExplainsItsSilence(String status, boolean isExplained) {
        assertThat(outages(new FakeMachine(NODE, true, status)).isExplained(NODE, Service.CONSUL))
                .isEqualTo(isExplained);
    }

    @Test
    void soDoesAMachineThatIsOffOrGone() {
        assertThat(outages(new FakeMachine(NODE, false, "")).isExplained(NODE, Service.CONSUL))
                .isTrue();
        assertThat(outages().isExplained(NODE, Service.CONSUL)).isTrue();
    }

    private KnownOutages outages(Machine... machines) {
        ClusterDirectory directory = new ClusterDirectory(folder);
        CurrentTopology topology = new CurrentTopology(TOPOLOGY, directory);
        return new KnownOutages(topology, new Machines(topology, List.of(machines)), directory);
    }
}
