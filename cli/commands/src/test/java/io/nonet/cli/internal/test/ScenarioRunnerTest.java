package io.nonet.cli.internal.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.test.ScenarioRunner.ScenarioOutcomes;
import io.nonet.cli.internal.test.ScenarioRunner.ScenarioOutcomes.TestOutcome;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.StalledConnectionError;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.junit.internal.RunObserver;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ScenarioRunnerTest {
    private static final AtomicInteger TIMES = new AtomicInteger();

    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @BeforeEach
    void begin() {
        TIMES.set(0);
    }

    @Test
    void repeatsTheScenarios() {
        assertThat(run(Failing.class)).isEqualTo(ExitCode.FAILED);
        assertThat(TIMES).hasValue(3);
    }

    @Test
    void wrongInputEndsTheRepetition() {
        assertThat(run(WronglyAsked.class)).isEqualTo(ExitCode.USAGE);
        assertThat(TIMES).hasValue(1);
    }

    @Test
    void nothingRunsAfterWrongInput() {
        assertThat(run(WronglyAsked.class, Failing.class)).isEqualTo(ExitCode.USAGE);
        assertThat(TIMES).hasValue(1);
    }

    @Test
    void aRepeatKeepsTheSeedAndTheFirstAttempt() {
        List<Path> reported = new ArrayList<>();
        ScenarioOutcomes outcomes = runner(StallsOnce.class).execute(reported::add);

        assertThat(outcomes.tests()).map(TestOutcome::code).startsWith(ExitCode.INCONCLUSIVE, ExitCode.OK);
        assertThat(reported).contains(Path.of("attempt-1"), Path.of("attempt-2"));
        assertThat(outcomes.exitCode()).isEqualTo(ExitCode.OK);
    }

    private int run(Class<?>... tests) {
        return runner(tests).run();
    }

    private ScenarioRunner runner(Class<?>... tests) {
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        List<ScenarioDescription> scenarios = Stream.of(tests)
                .map(test ->
                        new ScenarioDescription(test, "x", "X.", Duration.ZERO, Topology.nineNodes(), false, false))
                .toList();
        return new ScenarioRunner(context, scenarios, 3, Optional.empty(), Map.of(), Map.of("x", "chosen"), false);
    }

    /** Run by the tests above only: Maven ignores a class with this name. */
    static final class Failing {
        @Test
        @Tag("chosen")
        void fails() {
            TIMES.incrementAndGet();
            throw new AssertionError("expected");
        }
    }

    static final class WronglyAsked {
        @Test
        void isLeftOut() {
            TIMES.addAndGet(100);
        }

        @Test
        @Tag("chosen")
        void refuses() {
            TIMES.incrementAndGet();
            throw new TopologyException("name", "another one", "this one");
        }
    }

    static final class StallsOnce {
        @RegisterExtension
        static final BeforeEachCallback RUN = context -> {
            context.getStore(
                            ExtensionContext.StoreScope.LAUNCHER_SESSION,
                            ExtensionContext.Namespace.create(RunObserver.class))
                    .get(RunObserver.class, RunObserver.class)
                    .began(StallsOnce.class, "isLate", 77, Path.of("attempt-" + TIMES.incrementAndGet()));
            if (TIMES.get() == 2) {
                assertThat(context.getConfigurationParameter("nonet.seed")).contains("77");
            }
        };

        @Test
        @Tag("chosen")
        void isLate() {
            if (TIMES.get() == 1) {
                throw new StalledConnectionError("late", new AssertionError());
            }
        }
    }
}
