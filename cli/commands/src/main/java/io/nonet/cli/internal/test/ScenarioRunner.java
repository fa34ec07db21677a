package io.nonet.cli.internal.test;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.CommandReport;
import io.nonet.cli.internal.test.ScenarioRunner.ScenarioOutcomes.TestOutcome;
import io.nonet.cluster.internal.StalledConnectionError;
import io.nonet.junit.ClusterRun;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.junit.internal.RunObserver;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.internal.Words;
import io.nonet.scenarios.internal.bugs.Bug;
import io.nonet.scenarios.internal.bugs.BugShown;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs scenarios with JUnit, in this process.
 *
 * @param repeat how often to run all of them
 * @param cluster the existing cluster to run on; empty to launch new ones
 * @param topologies the clusters to launch, or the existing one, by the scenario's name; without one, a scenario has that of its annotation
 * @param tags for scenarios of which only some tests run: the JUnit tag of these tests, by the scenario's name
 * @param isVerbose whether each step is printed, also of tests that pass
 */
record ScenarioRunner(
        CliContext context,
        List<ScenarioDescription> scenarios,
        int repeat,
        Optional<String> cluster,
        Map<String, Topology> topologies,
        Map<String, String> tags,
        boolean isVerbose) {
    private static final int MOST_REPEATS = 2;

    /** Runs the scenarios, and prints the results. Returns the exit code once all launched clusters are removed. */
    int run() {
        Terminal terminal = context.terminal();
        String names = scenarios.stream().map(ScenarioDescription::name).collect(joining(" "));
        try (CommandReport report = new CommandReport(context.host(), "nonet scenario run " + names)) {
            ScenarioOutcomes outcomes = execute(report::add);
            terminal.say("");
            outcomes.lines().forEach(terminal::print);
            report.write().ifPresent(page -> terminal.print("report: " + page));
            return outcomes.exitCode();
        }
    }

    /**
     * Runs the scenarios. Returns their results once all launched clusters are removed.
     *
     * @param begun gets the folder of each run
     */
    ScenarioOutcomes execute(Consumer<Path> begun) {
        ScenarioProgress progress =
                new ScenarioProgress(new RunProgress(context.terminal(), isVerbose), context.clock(), begun);
        return TestInterrupt.guard(context, cluster, progress.lines::silence, () -> {
            try (LauncherSession session = LauncherFactory.openSession()) {
                session.getStore().put(Namespace.create(RunObserver.class), RunObserver.class, progress);
                for (ScenarioDescription scenario : scenarios) {
                    Optional.ofNullable(topologies.get(scenario.name()))
                            .ifPresent(topology -> session.getStore()
                                    .put(Namespace.create(Topology.class), scenario.test(), topology));
                }
                runAll(session.getLauncher(), progress);
            }
            return progress.outcomes();
        });
    }

    private void runAll(Launcher launcher, ScenarioProgress progress) {
        for (int time = 1; time <= repeat; time++) {
            if (repeat > 1) {
                progress.say("[" + time + " of " + repeat + "]");
            }
            for (ScenarioDescription scenario : scenarios) {
                LauncherDiscoveryRequestBuilder request =
                        LauncherDiscoveryRequestBuilder.request().selectors(selectClass(scenario.test()));
                if (tags.containsKey(scenario.name())) {
                    request.filters(TagFilter.includeTags(tags.get(scenario.name())));
                }
                Optional.ofNullable(topologies.get(scenario.name()))
                        .ifPresent(topology -> request.filters(fitting(scenario, topology, progress)));
                progress.scenario = scenario.name();
                progress.say(introduction(scenario));
                runAndRepeatStalled(launcher, request, progress, MOST_REPEATS);
                if (progress.outcomes().exitCode() == ExitCode.USAGE) {
                    // The input is wrong for the remaining runs, too.
                    return;
                }
            }
        }
    }

    /** A test that was late while the connection was interrupted, with JUnit's id. */
    private record Stalled(String id, long seed, TestOutcome outcome) {}

    private static void runAndRepeatStalled(
            Launcher launcher, LauncherDiscoveryRequestBuilder tests, ScenarioProgress progress, int repeats) {
        progress.stalled.clear();
        launcher.execute(tests.build(), progress);
        if (repeats == 0) {
            return;
        }
        for (Stalled test : List.copyOf(progress.stalled)) {
            progress.say("Repeating a test, since the connection was interrupted.");
            progress.outcomes.set(
                    progress.outcomes.lastIndexOf(test.outcome()),
                    test.outcome().repeated());
            LauncherDiscoveryRequestBuilder again = LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectUniqueId(test.id()))
                    .configurationParameter("nonet.seed", Long.toString(test.seed()));
            runAndRepeatStalled(launcher, again, progress, repeats - 1);
        }
    }

    private String introduction(ScenarioDescription scenario) {
        Topology topology = topologies.getOrDefault(scenario.name(), scenario.topology());
        return "Scenario " + scenario.name() + " runs on "
                + MessageText.count(topology.nodes().size(), "node") + " with mutual TLS, linked through Toxiproxy.";
    }

    /** Leaves out the tests that need more than the topology has, such as those of Consul where there is none. Each is a gap. */
    private PostDiscoveryFilter fitting(ScenarioDescription scenario, Topology topology, ScenarioProgress progress) {
        return test -> {
            List<String> lacks = test.getSource().orElse(null) instanceof MethodSource source
                    ? scenario.lacks(source.getJavaMethod(), topology)
                    : List.of();
            if (!lacks.isEmpty()) {
                leaveOut(scenario, topology, test, lacks, progress);
            }
            return FilterResult.includedIf(lacks.isEmpty());
        };
    }

    /** Gives a test a run without a cluster, so that all reports have it. */
    private void leaveOut(
            ScenarioDescription scenario,
            Topology topology,
            TestDescriptor descriptor,
            List<String> lacks,
            ScenarioProgress progress) {
        String test = descriptor.getDisplayName();
        String method = ((MethodSource) descriptor.getSource().orElseThrow()).getMethodName();
        String reason = "It was not run, since it needs " + String.join(", and ", lacks)
                + ". Run the scenario on a cluster that has that.";
        progress.say(test + ": " + reason);
        try (ClusterRun run = ClusterRun.begin(
                context.workingDirectory(),
                topology,
                cluster,
                scenario.test().getSimpleName() + "-" + method,
                test,
                0,
                "./nonet scenario run " + scenario.name())) {
            run.finish(Verdict.INCONCLUSIVE, reason);
            progress.begun.accept(run.folder().path());
            progress.outcomes.add(new TestOutcome(
                    scenario.name(),
                    test,
                    Duration.ZERO,
                    ExitCode.of(Verdict.INCONCLUSIVE),
                    Optional.of(run.folder().path()),
                    Optional.of("not run"),
                    false));
        }
    }

    /** Prints the progress of tests, which run one after the other. Collects the results, and the run folders from the JUnit extension. */
    static final class ScenarioProgress implements TestExecutionListener, RunObserver {
        private final RunProgress lines;
        private final Clock clock;
        private final Consumer<Path> begun;
        private final List<TestOutcome> outcomes = new ArrayList<>();

        private final Set<StockDifference> differences = new CopyOnWriteArraySet<>();
        private final List<Stalled> stalled = new ArrayList<>();

        private String scenario = "";
        private Instant started;
        private long seed;
        private CaseSummary summary = new CaseSummary();
        private Optional<Path> folder = Optional.empty();

        ScenarioProgress(RunProgress lines, Clock clock, Consumer<Path> begun) {
            this.begun = begun;
            this.lines = lines;
            this.clock = clock;
            this.started = clock.instant();
        }

        private ScenarioOutcomes outcomes() {
            return new ScenarioOutcomes(List.copyOf(outcomes), List.copyOf(differences));
        }

        @Override
        public ObservationListener began(Class<?> test, String method, long seed, Path run) {
            // JUnit reports the start of a test too late: only when its constructor has received a cluster.
            started = clock.instant();
            folder = Optional.of(run);
            this.seed = seed;
            begun.accept(run);
            String sentence =
                    AnnotationSupport.findAnnotatedMethods(test, DisplayName.class, HierarchyTraversalMode.TOP_DOWN)
                            .stream()
                            .filter(named -> named.getName().equals(method))
                            .map(named -> named.getAnnotation(DisplayName.class).value())
                            .findFirst()
                            // Turns theLeaderIsKilled into "the leader is killed".
                            .orElseGet(() -> method.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT));
            say(sentence + " (seed " + seed + ")");
            CaseSummary own = summary;
            return seen -> {
                own.seen(seen);
                if (seen.observation() instanceof StockDifference difference) {
                    differences.add(difference);
                }
                lines.seen(seen);
            };
        }

        @Override
        public void executionSkipped(TestIdentifier test, String reason) {
            say("skipped: " + test.getDisplayName() + ": " + reason);
            outcomes.add(new TestOutcome(
                    scenario,
                    test.getDisplayName(),
                    Duration.ZERO,
                    ExitCode.INCONCLUSIVE,
                    Optional.empty(),
                    Optional.empty(),
                    false));
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            // JUnit also reports classes. They count only if they fail as a whole.
            if (test.isTest() || result.getStatus() != Status.SUCCESSFUL) {
                Duration took = Duration.between(started, clock.instant());
                TestOutcome outcome = new TestOutcome(
                        scenario, test.getDisplayName(), took, code(test, result), folder, summary.clients(), false);
                outcomes.add(outcome);
                if (result.getThrowable().orElse(null) instanceof StalledConnectionError) {
                    stalled.add(new Stalled(test.getUniqueId(), seed, outcome));
                }
                if (folder.isEmpty()) {
                    result.getThrowable().ifPresent(failure -> say("  " + failure));
                }
                summary.lines().forEach(line -> say("  " + line));
                summary = new CaseSummary();
                say("  " + outcome.word() + " in " + MessageText.seconds(took));
                folder = Optional.empty();
            }
        }

        private void say(String line) {
            lines.say(line);
        }

        /** A test of a bug fails only by that bug. */
        private static int code(TestIdentifier test, TestExecutionResult result) {
            boolean isOfBug = test.getSource().orElse(null) instanceof MethodSource source
                    && source.getJavaMethod().isAnnotationPresent(Bug.class);
            boolean hasShown = result.getThrowable().orElse(null) instanceof BugShown;
            int code = code(result);
            return isOfBug && code == ExitCode.FAILED && !hasShown ? ExitCode.INCONCLUSIVE : code;
        }

        /** The exit code for a test's result. The same as in other commands, but an unknown exception means that the test failed. */
        private static int code(TestExecutionResult result) {
            if (result.getStatus() != Status.FAILED) {
                return result.getStatus() == Status.SUCCESSFUL ? ExitCode.OK : ExitCode.INCONCLUSIVE;
            }
            int code = result.getThrowable()
                    // JUnit wraps exceptions that are thrown while it resolves the parameters of a constructor.
                    .map(thrown ->
                            thrown instanceof JUnitException && thrown.getCause() != null ? thrown.getCause() : thrown)
                    .map(ExitCode::of)
                    .orElse(ExitCode.FAILED);
            return code == ExitCode.INTERNAL ? ExitCode.FAILED : code;
        }
    }

    /** The results of all tests of all scenarios, and the differences from a stock install that bear on them. */
    record ScenarioOutcomes(List<TestOutcome> tests, List<StockDifference> differences) {
        /** Wrong input comes first, since it says nothing about the cluster. A failure is worse than an unsupported environment. */
        private static final List<Integer> WORST_FIRST =
                List.of(ExitCode.USAGE, ExitCode.FAILED, ExitCode.UNUSABLE, ExitCode.INCONCLUSIVE, ExitCode.OK);

        ScenarioOutcomes(List<TestOutcome> tests) {
            this(tests, List.of());
        }

        long count(int code) {
            return tests.stream().filter(test -> test.code() == code).count();
        }

        int exitCode() {
            return tests.stream()
                    .filter(test -> !test.wasRepeated())
                    .map(TestOutcome::code)
                    .min(Comparator.comparingInt(WORST_FIRST::indexOf))
                    // No test has run.
                    .orElse(ExitCode.INCONCLUSIVE);
        }

        /** A table of the tests, then a line for each scenario, with the run folders of its tests that have not passed. */
        List<String> lines() {
            Table table = new Table("RESULT", "CASE", "IMPACT");
            tests.forEach(
                    test -> table.row(test.word(), test.test(), test.clients().orElse("-")));
            List<String> lines = new ArrayList<>(table.lines());
            differences.stream().map(Words::describe).forEach(lines::add);
            tests.stream()
                    .collect(groupingBy(TestOutcome::scenario, LinkedHashMap::new, toList()))
                    .forEach((scenario, results) -> {
                        String counts = results.stream()
                                .collect(groupingBy(TestOutcome::word, LinkedHashMap::new, counting()))
                                .entrySet()
                                .stream()
                                .map(count -> count.getValue() + " " + count.getKey())
                                .collect(joining(", "));
                        Duration took = results.stream().map(TestOutcome::took).reduce(Duration.ZERO, Duration::plus);
                        lines.add(scenario + ": " + counts + " in " + MessageText.duration(took));
                        results.stream()
                                .filter(test -> test.code() != ExitCode.OK)
                                .forEach(test ->
                                        test.folder().ifPresent(run -> lines.add("  " + test.word() + "  " + run)));
                    });
            return lines;
        }

        /**
         * The result of one test.
         *
         * @param test its title
         * @param code the exit code for this test alone
         * @param folder the run folder; empty if the test ended before it had one
         * @param clients what they have noticed; empty if it had none
         * @param wasRepeated whether a later attempt counts instead
         */
        record TestOutcome(
                String scenario,
                String test,
                Duration took,
                int code,
                Optional<Path> folder,
                Optional<String> clients,
                boolean wasRepeated) {

            TestOutcome repeated() {
                return new TestOutcome(scenario, test, took, code, folder, clients, true);
            }

            String word() {
                return switch (code) {
                    case ExitCode.OK -> "passed";
                    case ExitCode.FAILED -> "failed";
                    case ExitCode.INCONCLUSIVE -> wasRepeated ? "inconclusive and repeated" : "inconclusive";
                    case ExitCode.USAGE -> "invalid input";
                    default -> "unsupported";
                };
            }
        }
    }
}
