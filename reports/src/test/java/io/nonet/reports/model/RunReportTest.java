package io.nonet.reports.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Bound;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Measurement;
import io.nonet.reports.TestingRun;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.RunReport.BoundedMeasurement;
import io.nonet.reports.model.internal.Words;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunReportTest {
    @TempDir
    Path folder;

    @Test
    void listsOnlyPassedChecks() {
        RunReport run = read(
                new TestingRun().at(1, Check.of("holds", true, "1", "1")).at(1, Check.of("does not", false, "1", "2")));
        assertThat(run.passedChecks()).extracting(check -> check.name()).containsExactly("holds");
    }

    @Test
    void listsMeasurementsOverTheirLimitFirst() {
        RunReport run = read(new TestingRun()
                .at(1, measured("within", 5))
                .at(2, measured("over", 5.001))
                .at(3, new Measurement("free", 1, "s", Optional.empty())));
        assertThat(run.overLimitFirst())
                .extracting(figure -> figure.measured().name())
                .containsExactly("over", "within");
        assertThat(run.overLimitFirst())
                .extracting(BoundedMeasurement::withinBound)
                .containsExactly(false, true);
        assertThat(run.otherMeasurements()).extracting(Measurement::name).containsExactly("free");
    }

    @Test
    void describesEventsAndStates() {
        assertThat(new Bar(1_500_000_000L, 1_500_000_000L, Tone.DONE, "", "gone", 1).describe())
                .isEqualTo("at +1.500 s: gone");
        assertThat(new Bar(1_500_000_000L, 4_000_000_000L, Tone.FAULT, "", "it bites", 1).describe())
                .isEqualTo("+1.500 s to +4.000 s, 2.5 s: it bites");
    }

    @Test
    void showsTheSignOfATime() {
        assertThat(Words.at(-1_500_000_000L)).isEqualTo("-1.500 s");
        assertThat(Words.at(0)).isEqualTo("+0.000 s");
    }

    @ParameterizedTest
    @CsvSource({
        "kill, 1, no effect confirmed",
        "kill, 2, not healed",
        "kill, 3, healing not confirmed",
        "kill, 4, ''",
        "restart, 1, no effect confirmed",
        "restart, 2, ''"
    })
    void namesTheMissingStageOfAFault(String kind, int stages, String missing) {
        TestingRun reached = new TestingRun();
        Arrays.stream(FaultStage.values())
                .limit(stages)
                .forEach(stage -> reached.at(
                        1 + stage.ordinal(),
                        TestingRun.fault("f1", kind, List.of("consul-0"), stage, Optional.empty())));
        FaultReport fault = read(reached).faults().get(0);
        assertThat(fault.missingStage()).isEqualTo(missing);
        assertThat(fault.stageTimes()).startsWith("injected at +1.000 s");
    }

    @ParameterizedTest
    @CsvSource({"0, 0.0, 98.0", "1, 20.0, 98.0", "5, 100.0, 98.0", "10, 100.0, 48.0"})
    void theMarkOfABoundEndsAtTheBound(double seconds, String value, String bound) {
        BoundedMeasurement figure = read(new TestingRun().at(1, measured("m", seconds)))
                .overLimitFirst()
                .get(0);
        assertThat(figure.valueMark()).isEqualTo(value);
        assertThat(figure.boundMark()).isEqualTo(bound);
    }

    private RunReport read(TestingRun run) {
        return RunReader.read(run.write(folder));
    }

    private static Measurement measured(String name, double seconds) {
        return new Measurement(name, seconds, "s", Optional.of(new Bound(5, "s", "formula")));
    }
}
