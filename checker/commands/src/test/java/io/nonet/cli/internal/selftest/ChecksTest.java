package io.nonet.cli.internal.selftest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.internal.selftest.Result.Status;
import io.nonet.observe.Timeline;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecksTest {
    private final Checks checks = new Checks(Timeline.start(Clock.systemUTC()), line -> {});

    @ParameterizedTest
    @CsvSource({"1.8.4, false, WORKS", "1.8.4, true, DIFFERS", "1.9.0, true, WORKS", "1.9.0, false, DIFFERS"})
    void comparesWhatItSeesWithTheTable(String version, boolean seen, Status status) {
        checks.compare("pre-vote", VersionFacts.NOMAD_PRE_VOTE, version, () -> seen);

        assertThat(checks.results).singleElement().satisfies(result -> {
            assertThat(result.status()).isEqualTo(status);
            assertThat(result.isProblem()).isEqualTo(status == Status.DIFFERS);
            assertThat(result.detail()).contains("pre-vote");
        });
    }

    @Test
    void goesOnAfterAFailureUntilTheClusterIsLost() {
        checks.attempt("first", ChecksTest::fail);
        checks.attempt("second", () -> "seen");
        checks.repairWith(ChecksTest::loseCluster);
        checks.attempt("third", ChecksTest::fail);
        checks.attempt("fourth", () -> "seen");

        assertThat(checks.results)
                .extracting(Result::status)
                .containsExactly(Status.FAILS, Status.WORKS, Status.FAILS, Status.NOT_TRIED);
    }

    @Test
    void aWaitThatFailsHasTheLastValue() {
        assertThatThrownBy(() -> Checks.await("it runs", Duration.ofSeconds(1), () -> "pending", "running"::equals))
                .hasMessageContainingAll("it runs", "pending");
    }

    private static String fail() {
        throw new AssertionError("broken");
    }

    private static void loseCluster() {
        throw new IllegalStateException("not ready");
    }
}
