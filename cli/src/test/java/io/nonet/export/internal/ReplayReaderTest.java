package io.nonet.export.internal;

import static io.nonet.export.internal.TestingRecord.injected;
import static io.nonet.export.internal.TestingRecord.reached;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.export.internal.Pacing.Moment;
import io.nonet.export.internal.Pacing.Pause;
import io.nonet.export.internal.Replay.Step;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

        Call call = record.replay().steps().get(0).call();
        assertThat(call.words()).containsExactly("kill", "node-0", "--for=7s");
        assertThat(call.lasting()).contains(Duration.ofSeconds(7));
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
        assertThat(replay.warnings()).anyMatch(warning -> warning.contains("nonet env"));
        assertThat(replay.omissions()).hasSize(4);
    }

    @Test
    void takesTheRecordedCallAndNotItsWords() {
        Observation call =
                Calls.of(List.of("rotate", "ca"), Topology.nineNodes()).orElseThrow();

        assertThat(record.ran(0, "heal", call).replay().steps().get(0).call().invokes("rotateCa"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1a2b3c4d", "1a2b3c4d-1111-4222-8333-444455556666"})
    void namesTheStepOfAnIdThatItDoesNotKnow(String id) {
        assertThat(record.ran(0, "exec node-0 -- nomad eval status " + id)
                        .replay()
                        .omissions())
                .singleElement()
                .asString()
                .contains("step 1", "ID");
    }

    @Test
    void anErrorIsComparedWithoutWhatDiffersByNature() {
        record.failed(
                0,
                "exec node-0 -- false",
                "2027-01-03T10:00:01.5Z Error querying \"1a2b3c4d\" on node-1: Unexpected response code: 500 (rpc error making call: dial tcp 10.83.7.11:8300: i/o timeout after 1.5s)");

        assertThat(record.replay().steps().get(0).failure().orElseThrow().phrases())
                .containsExactly("Error querying", "Unexpected response code: 500", "dial tcp", "i/o timeout after");
    }

    private List<Pause> pauses() {
        Pacing pacing = new Pacing(Instant.EPOCH);
        List<Pause> pauses = new ArrayList<>();
        record.replay().steps().forEach(step -> pauses.addAll(pacing.before(step)));
        pauses.addAll(pacing.atEnd(Optional.empty()));
        return pauses;
    }

    private static Pause after(int step, int seconds) {
        return new Pause(Duration.ofSeconds(seconds), step, Moment.ENDED);
    }
}
