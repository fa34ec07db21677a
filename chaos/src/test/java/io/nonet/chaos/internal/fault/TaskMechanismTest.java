package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.internal.TaskOrder;
import io.nonet.cluster.internal.HostSpeed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A slow host is not taken for one on which no task runs. */
class TaskMechanismTest {
    private static final String PROBE = "main.pl probe";
    private static final String ANSWERED = "host 10.1.1.8:5432 open 1 open 1";

    private TestingMachine client;
    private TaskMechanism mechanism;

    @BeforeEach
    void prepareAFault(@TempDir Path folder) {
        TestingCluster testing = TestingCluster.in(folder);
        client = testing.machine("nomad-client-0");
        mechanism = new TaskMechanism(
                testing.cluster(),
                testing.cluster().machines(),
                () -> TaskOrder.ofCalls(
                        testing.cluster(),
                        testing.cluster().machines(),
                        testing.cluster().systems(),
                        List.of(),
                        new Effect.Refuse(),
                        false));
    }

    @Test
    void theFirstProbeOfAProcessHasTheLimitsOfItsHost() {
        client.measures(HostSpeed.ofCommand(Duration.ofSeconds(1))).prints(PROBE, ANSWERED);

        mechanism.checkBefore();

        assertThat(client.commands())
                .filteredOn(command -> command.contains(PROBE))
                .singleElement()
                .asString()
                .contains("\"patience\":100,", "} 4.0 ");
    }

    @Test
    void aProbeThatFindsNoCallIsRepeated() {
        AtomicInteger probes = new AtomicInteger();
        client.runs(command -> command.contains(PROBE) && probes.incrementAndGet() > 2 ? ANSWERED : "");

        mechanism.checkBefore();

        assertThat(probes).hasValue(3);
    }
}
