package io.nonet.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.client.TestingAgent;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.junit.internal.VacuousScenarioError;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RecordedRun;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

class TestRunTest {
    @TempDir
    private Path runs;

    @Test
    void recordsTheTestAndHowToRepeatIt() {
        TestRun run = begin(Keep.ON_FAILURE);
        run.finish(null);
        RecordedRun recorded = RunFileReader.read(run.folder().runFile());

        assertThat(recorded.started().name()).isEqualTo("SomeTest-works");
        assertThat(recorded.started().nodes()).hasSize(9);
        assertThat(recorded.started().versions())
                .containsEntry("nomad", "1.6.3")
                .containsEntry("consul", "1.14.3");
        assertThat(recorded.started().images()).containsEntry("nonet/machine", "sha256:1");
        assertThat(recorded.started().command()).isEqualTo("mvn it");
        assertThat(recorded.started().seed()).contains(7L);
    }

    @Test
    void endsWithTheVerdict() {
        TestRun run = begin(Keep.ON_FAILURE);
        run.finish(new AssertionError("wrong"));
        RecordedRun recorded = RunFileReader.read(run.folder().runFile());

        assertThat(recorded.cutOffAtLine()).isEmpty();
        assertThat(recorded.observations().finished()).isPresent();
        assertThat(recorded.observations().finished()).hasValueSatisfying(finished -> {
            assertThat(finished.verdict()).isEqualTo(Verdict.FAILED);
            assertThat(finished.reason()).isEqualTo("wrong");
        });
    }

    @Test
    void aFailureCountsBeforeATestThatProvedNothingOrWasAborted() {
        Throwable aborted = new TestAbortedException();
        Throwable vacuous = new VacuousScenarioError("there was traffic", new AssertionError("none"));
        Throwable failed = new AssertionError("wrong");

        assertThat(TestRun.worst(Stream.of(aborted, vacuous, failed, new AssertionError("later"))))
                .isSameAs(failed);
        assertThat(TestRun.worst(Stream.of(aborted, vacuous))).isSameAs(vacuous);
        assertThat(TestRun.worst(Stream.of())).isNull();
    }

    @Test
    void deletesAttachmentsIfTheTestPassed() {
        TestRun run = begin(Keep.ON_FAILURE);
        Path attached = run.folder().attach("note.txt", "seen");
        run.finish(null);

        assertThat(attached).doesNotExist();
        assertThat(run.folder().runFile()).exists();
    }

    @Test
    void keepsAttachmentsWithKeepAlways() {
        TestRun run = begin(Keep.ALWAYS);
        Path attached = run.folder().attach("note.txt", "seen");
        run.finish(null);

        assertThat(attached).exists();
    }

    private TestRun begin(Keep keep) {
        RunRecord record = RunRecord.start(
                runs,
                "SomeTest-works",
                Optional.of("it works"),
                Optional.of(7L),
                Topology.nineNodes(),
                Map.of("nonet/machine", "sha256:1"),
                "mvn it",
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        return new TestRun(record, keep);
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new AssertionError("wrong"), Verdict.FAILED),
                Arguments.of(new IllegalStateException("broken"), Verdict.FAILED),
                Arguments.of(new TestAbortedException("not shown"), Verdict.INCONCLUSIVE),
                Arguments.of(new VacuousScenarioError("it bit", new AssertionError("no")), Verdict.VACUOUS),
                Arguments.of(new EnvironmentUnusableException("no engine", "start one"), Verdict.UNSUPPORTED));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void mapsEachExceptionToAVerdictAndAReason(Throwable failure, Verdict verdict) {
        assertThat(TestRun.result(failure).verdict()).isEqualTo(verdict);
        assertThat(TestRun.result(failure).reason()).isEqualTo(failure.getMessage());
    }

    @Test
    void aMissingFieldMakesAFailureInconclusiveEvenIfAnotherThreadMetIt() {
        AssertionError failure = new AssertionError("no instance was seen");
        try (TestingAgent agent = new TestingAgent().answers("[{}]")) {
            Throwable missing = catchThrowable(
                    () -> NomadClient.at(agent.base(), agent.tls()).namespaces().list());
            failure.addSuppressed(new IllegalStateException("A repeated task has failed", missing));
        }

        assertThat(TestRun.result(failure).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(TestRun.result(failure).reason()).contains("without the field Name");
    }

    @Test
    void usesTheTypeOfAnExceptionWithoutMessage() {
        assertThat(TestRun.result(new IllegalStateException()).reason()).isEqualTo("java.lang.IllegalStateException");
    }
}
