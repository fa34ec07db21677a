package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.Service;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunitServicesTest {
    @Test
    void waitsLongerForAServiceToStopOnASlowHost() {
        assertThat(stopOn(HostSpeed.USUAL)).isEqualTo(stop(15));
        assertThat(stopOn(HostSpeed.ofCommand(Duration.ofSeconds(1)))).isEqualTo(stop(150));
    }

    private static String stop(int seconds) {
        String down = "sv -w " + seconds + " down /etc/service/consul";
        return down + " || { sv kill /etc/service/consul && " + down + "; }";
    }

    private static String stopOn(HostSpeed hostSpeed) {
        List<String> scripts = new ArrayList<>();
        new RunitServices(new RecordingMachine(hostSpeed, scripts)).stop(Service.CONSUL);
        return scripts.get(0);
    }

    /** Records the commands. */
    private record RecordingMachine(HostSpeed hostSpeed, List<String> scripts) implements PartialMachine {
        @Override
        public NodeSpec node() {
            return Topology.nineNodes().nodes().get(0);
        }

        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            scripts.add(command.get(command.size() - 1));
            return new ExecResult(0, "", "");
        }
    }
}
