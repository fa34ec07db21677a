package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.observe.Verdict;
import io.nonet.topology.NodeSpec;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterResetTest {
    @Test
    void clusterThatCannotBeResetIsNotTheTestsFailure(@TempDir Path folder) {
        Throwable failure = catchThrowable(new ClusterReset(StandingCluster.of(folder, MachineOff::new))::run);

        assertThat(failure).hasMessageContainingAll("could not be restored", "is down", "nonet heal");
        assertThat(TestRun.result(failure).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    private record MachineOff(NodeSpec node) implements PartialMachine {
        @Override
        public URI consul() {
            throw down();
        }

        @Override
        public Optional<URI> nomad() {
            throw down();
        }

        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            throw down();
        }

        private MachineException down() {
            return new MachineException(node.name(), "is down");
        }
    }
}
