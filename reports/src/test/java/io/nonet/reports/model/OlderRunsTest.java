package io.nonet.reports.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Fault.Affected;
import io.nonet.observe.Observation.Fault.Sides;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepKind;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.Verdict;
import io.nonet.reports.TestingRun;
import io.nonet.reports.summary.internal.Narrative;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sentences of an older run and the fields of a newer one give the same story, whatever words the newer one has. */
class OlderRunsTest {
    @TempDir
    Path folder;

    @Test
    void aPartition() throws IOException {
        Affected affected = Affected.ofTraffic(
                Optional.of(new Sides(List.of("a"), List.of("b", "c"), true)),
                Optional.of("tcp"),
                Optional.of(ClusterSystem.CONSUL));
        Narrative older = tell(
                olderFault("partition", "a | b,c", FaultStage.INJECTED, "drop, tcp of consul"),
                olderFault("partition", "a | b,c", FaultStage.HEALED, "it had ended earlier, at an unknown time"));

        assertThat(older.story())
                .containsExactly(
                        "12:00:01 UTC – f1 partition: from 1.0 s to at most 2.0 s a was cut off from b,c (only TCP of Consul), effect not confirmed.");
        assertThat(tell(
                                fault("partition", FaultStage.INJECTED, affected),
                                fault("partition", FaultStage.HEALED, affected))
                        .story())
                .isEqualTo(older.story());
    }

    @Test
    void aFaultOfAnAgent() throws IOException {
        Narrative older = tell(olderFault("kill", "a/nomad", FaultStage.PROVED, "no process"));

        assertThat(older.story())
                .containsExactly("12:00:01 UTC – f1 kill: from 1.0 s to the end Nomad on a was killed.");
        assertThat(tell(fault("kill", FaultStage.PROVED, Affected.ofNode("a", Optional.of("nomad")))))
                .isEqualTo(older);
    }

    @Test
    void waitsAndWarnings() throws IOException {
        Narrative older = tell(
                step("cut", 1, Optional.empty()),
                step("wait for a leader", 1, Optional.empty()),
                step("untested", 0, Optional.empty()));

        assertThat(older.story()).containsExactly("1 step besides waits: cut.", "Untested.");
        assertThat(tell(
                        step("cut", 1, Optional.of(StepKind.ACTION)),
                        step("a leader is elected", 1, Optional.of(StepKind.WAIT)),
                        step("quick", 0, Optional.of(StepKind.ACTION)),
                        Step.warning("untested")))
                .isEqualTo(older);
    }

    @Test
    void theCheckOfABound() throws IOException {
        RunFinished failed = new RunFinished(Verdict.FAILED, "too slow");
        Narrative older = tell(Check.of("election-time is within its bound", false, "1", "2"), failed);

        assertThat(older.outcome()).isEqualTo("Check did not hold: election time is within its limit.");
        assertThat(tell(Check.of("quick enough", false, "1", "2").withMeasurement("election-time"), failed))
                .isEqualTo(older);
    }

    @Test
    void aReasonThatStatesTheVerdict() throws IOException {
        Narrative older = tell(new RunFinished(Verdict.PASSED, "every check held", Optional.empty()));

        assertThat(older.outcome()).isEqualTo("The run ended without an error. It recorded no check.");
        assertThat(tell(new RunFinished(Verdict.PASSED, "all is well", Optional.of(true))))
                .isEqualTo(older);
        assertThat(tell(new RunFinished(Verdict.VACUOUS, "it proves nothing", Optional.empty()))
                        .outcome())
                .isEqualTo("It proves nothing.");
        assertThat(tell(new RunFinished(Verdict.VACUOUS, "it shows nothing", Optional.of(true)))
                        .outcome())
                .isEqualTo("It shows nothing.");
    }

    private static Step step(String description, int seconds, Optional<StepKind> kind) {
        return new Step(
                description,
                StepStage.FINISHED,
                Optional.of(Duration.ofSeconds(seconds)),
                Optional.empty(),
                kind,
                Optional.empty(),
                Optional.empty());
    }

    private static Fault olderFault(String kind, String target, FaultStage stage, String detail) {
        return TestingRun.fault("f1", kind, List.of(target), stage, Optional.of(detail));
    }

    /** Its texts would mean something else in an older run. */
    private static Fault fault(String kind, FaultStage stage, Affected affected) {
        return new Fault(
                "f1",
                kind,
                List.of("x > y"),
                stage,
                Optional.of("drop, udp"),
                Optional.of(affected),
                Optional.of(stage == FaultStage.HEALED),
                Optional.empty());
    }

    private Narrative tell(Observation... observations) throws IOException {
        TestingRun run = new TestingRun();
        for (int i = 0; i < observations.length; i++) {
            run.at(i + 1, observations[i]);
        }
        // The reason of an incomplete run has its number of lines.
        if (!(observations[observations.length - 1] instanceof RunFinished)) {
            run.at(9, new RunFinished(Verdict.PASSED, "done"));
        }
        return Narrative.of(RunReader.read(run.write(Files.createTempDirectory(folder, "run"))));
    }
}
