package io.nonet.cli.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingTerminal;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.State;
import io.nonet.observe.TimedObservation;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaunchProgressTest {
    private static final Topology SMALL =
            Topology.builder().consulServers(1).nomadServers(1).nomadClients(0).build();
    private static final TimedObservation<?> STARTED =
            at(1.5, new NodeState("consul-0", Optional.empty(), State.STARTING));
    private static final TimedObservation<?> CONSUL =
            at(2.5, new NodeState("consul-0", Optional.of("consul"), State.UP));
    private static final TimedObservation<?> PHASE = at(3, new Phase("machines", Duration.ofMillis(1500)));

    @Test
    void printsALineForEachEventOnAPlainTerminal() {
        TestingTerminal terminal = TestingTerminal.plain();
        LaunchProgress progress = new LaunchProgress(terminal.terminal(), SMALL);

        progress.seen(STARTED);
        progress.seen(CONSUL);
        progress.seen(PHASE);

        assertThat(terminal.said())
                .isEqualTo("  1.50 s  consul-0: machine starting\n"
                        + "  2.50 s  consul-0: consul up\n"
                        + "  3.00 s  [machines] took 1.50 s\n");
        assertThat(terminal.printed()).isEmpty();
    }

    @Test
    void breaksALongSilence() {
        TestingTerminal terminal = TestingTerminal.plain();
        LaunchProgress progress = new LaunchProgress(terminal.terminal(), SMALL);
        IntStream.range(0, 25).forEach(second -> progress.tick(Duration.ofSeconds(second)));
        assertThat(terminal.said()).hasLineCount(2);
    }

    @Test
    void overwritesItsLinesOnALiveTerminal() {
        TestingTerminal terminal = new TestingTerminal(true, false);
        LaunchProgress progress = new LaunchProgress(terminal.terminal(), SMALL);

        progress.seen(STARTED);
        progress.seen(CONSUL);
        progress.seen(PHASE);

        String last = terminal.said().substring(terminal.said().lastIndexOf("\u001b[3A"));
        assertThat(last)
                .isEqualTo("\u001b[3A"
                        + "  consul-0        machine up  consul up\u001b[K\n"
                        + "  nomad-server-0  machine ..  consul ..  nomad ..\u001b[K\n"
                        + "3.00 s  (machines 1.50 s)\u001b[K\n\u001b[?7h");
    }

    @Test
    void usesColoursOnlyIfWanted() {
        TestingTerminal without = new TestingTerminal(true, false);
        TestingTerminal with = new TestingTerminal(true, true);

        new LaunchProgress(without.terminal(), SMALL).seen(CONSUL);
        new LaunchProgress(with.terminal(), SMALL).seen(CONSUL);

        assertThat(without.said()).doesNotContain("\u001b[32m", "\u001b[2m");
        assertThat(with.said()).contains("\u001b[32mconsul up\u001b[0m");
    }

    private static TimedObservation<?> at(double seconds, Observation observation) {
        return new TimedObservation<>(
                Instant.parse("2030-01-01T00:00:00Z"), Math.round(seconds * 1_000_000_000), observation);
    }
}
