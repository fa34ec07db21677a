package io.nonet.cli.export;

import static io.nonet.cli.export.TestingRecord.injected;
import static io.nonet.cli.export.TestingRecord.reached;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.export.Replay.Action;
import io.nonet.cli.export.Replay.Moment;
import io.nonet.cli.export.Replay.Pause;
import io.nonet.cli.export.Replay.Step;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayReaderTest {
    private final TestingRecord record = new TestingRecord(Path.of("run"));

    @Test
    void keepsTheLengthOfAFaultAndCutsIdleTime() {
        record.ran(0, "exec node-0 -- true")
                .ran(1000, "kill node-0", injected("f1"))
                .ran(1100, "exec node-1 -- true")
                .ran(1300, "heal f1", reached("f1", FaultStage.HEALED))
                .ran(5000, "exec node-1 -- true");

        assertThat(pauses()).containsExactly(after(1, 10), after(2, 100), after(2, 300), after(4, 30));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart nomad-client", "exec all -- sv restart nomad", "rotate ca"})
    void keepsAMinuteBetweenRestarts(String restart) {
        record.ran(0, restart).ran(60, restart).ran(5000, "exec node-0 -- true");

        assertThat(pauses()).containsExactly(after(1, 60), after(2, 90));
    }

    @Test
    void aCommandOfAnotherShellRunsDuringATimedFault() {
        record.began(0, List.of("kill", "node-0", "--for=60s"))
                .saw(2, injected("f1"), reached("f1", FaultStage.PROVED))
                .saw(62, reached("f1", FaultStage.HEALED), new Observation.CommandEnded(0))
                .ran(42, "exec node-1 -- true");

        assertThat(record.replay().steps()).map(Step::overlaps).containsExactly(true, false);
        assertThat(pauses()).containsExactly(new Pause(Duration.ofSeconds(40), 1, Moment.CONFIRMED), after(1, 0));
    }

    @Test
    void anInterruptedFaultLastsAsLongAsItDid() {
        record.began(0, List.of("kill", "node-0", "--for", "1h"))
                .saw(2, injected("f1"), reached("f1", FaultStage.PROVED))
                .saw(9, reached("f1", FaultStage.HEALED));

        assertThat(record.replay().steps().get(0).words().value("--for")).contains("7s");
    }

    @Test
    void namesWhatItLacksButNotWrongUsage() {
        Replay replay = record.ran(0, "env")
                .ran(0, "image load shop")
                .ran(0, "exec node-0 -- sh", new Observation.CommandInput("-", Optional.empty()))
                .ran(0, "cp big.bin node-0:/tmp", new Observation.CommandInput("big.bin", Optional.empty()))
                .began(0, List.of("exec", "node-0", "top"))
                .began(0, List.of("exec", "nod", "true"))
                .saw(0, new Observation.CommandEnded(64))
                .replay();

        assertThat(replay.steps()).isEmpty();
        assertThat(replay.warnings()).hasSize(1);
        assertThat(replay.omissions()).hasSize(4);
    }

    private List<Action> pauses() {
        return record.replay().actions().stream()
                .filter(Pause.class::isInstance)
                .toList();
    }

    private static Pause after(int step, int seconds) {
        return new Pause(Duration.ofSeconds(seconds), step, Moment.ENDED);
    }
}
