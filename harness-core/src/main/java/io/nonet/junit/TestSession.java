package io.nonet.junit;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.internal.Scenario;
import io.nonet.junit.internal.TestFailure;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.observe.internal.Repair;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** The state of one JUnit test or test class: its recorded run and its cluster. It is in JUnit's store, which closes it at their end. */
final class TestSession implements AutoCloseable {
    final TestRun run;
    final long seed;

    private final ExtensionContext context;
    private final boolean isObserved;
    /** The results of the test and its dynamic tests. An entry is empty if its test has passed. */
    private final List<Optional<TestFailure>> results = new CopyOnWriteArrayList<>();
    /** The queue for the tests of a class, which take turns. */
    private final ClusterQueue turns = new ClusterQueue();

    private volatile boolean hasStarted;
    /** When it got its cluster, on its timeline. */
    private volatile long start;

    private volatile Optional<LateChecks> lateChecks = Optional.empty();

    /** Null until the first test of the class begins. */
    private @Nullable SetUpState setUp;

    /** @param isObserved whether a {@code RunObserver} shows the progress and makes the reports */
    TestSession(ExtensionContext context, TestRun run, long seed, boolean isObserved) {
        this.context = context;
        this.run = run;
        this.seed = seed;
        this.isObserved = isObserved;
        this.hasStarted = context.getTestMethod().isEmpty();
        if (!isObserved) {
            run.reportAtExit(() -> List.of(TestFailure.interrupted()));
        }
    }

    /** Notes that JUnit runs the test. Until then it may turn out to be disabled. */
    void start() {
        hasStarted = true;
    }

    /** Call it once it has its cluster. */
    void takeLateChecks() {
        LateChecks checks = LateChecks.open(run.cluster().name());
        lateChecks = Optional.of(checks);
        start = run.timeline().nanos();
    }

    /** A scenario is about the versions that it runs on, and its jobs are Nonet's own. So only its notes count. */
    private void requireNoGap(LateChecks checks) {
        List<Finding> gaps = AnnotationSupport.isAnnotated(context.getTestClass(), Scenario.class)
                ? Notes.since(run.timeline(), start).stream()
                        .filter(note -> NoteType.of(note.id()).isGap())
                        .toList()
                : checks.gaps();
        TestGaps.of(run.cluster().topology(), gaps).ifPresent(reason -> {
            throw reason;
        });
    }

    /** At the end of a class. Its tests have told its gaps. */
    void watchOutTasks() {
        lateChecks.ifPresent(LateChecks::run);
    }

    void runLateChecks() {
        try {
            lateChecks.ifPresent(LateChecks::run);
            lateChecks.ifPresent(this::requireNoGap);
        } catch (AssertionError failure) {
            run.explain(failure);
            throw failure;
        } finally {
            lateChecks.ifPresent(LateChecks::close);
        }
    }

    void failed(ExtensionContext test, Throwable failure) {
        run.explain(failure);
        results.add(Optional.of(new TestFailure(test.getDisplayName(), context.getRequiredTestClass(), failure)));
    }

    void dynamicTestPassed() {
        results.add(Optional.empty());
    }

    /** Lends the cluster of this class to one of its tests, in its {@link SetUpState}. What the set-up has kept of it records in that test's run. */
    void lend(TestRun test) {
        if (!turns.take(test.name())) {
            throw new EnvironmentUnusableException(
                    turns.deadlock(test.name()),
                    "Annotate the class that sets up the cluster with @Execution(SAME_THREAD).");
        }
        RunningCluster cluster = run.cluster();
        try {
            if (setUp == null) {
                setUp = new SetUpState(cluster);
            } else {
                setUp.restore(test.timeline());
            }
        } catch (RuntimeException | Error e) {
            turns.release();
            throw e;
        }
        cluster.recordOn(test.timeline());
        run.timeline().snapshot().values(Placed.class).stream().distinct().forEach(test.timeline()::record);
        test.use(cluster, () -> {
            cluster.recordOn(run.timeline());
            turns.release();
        });
        new ClusterReset(cluster).recover();
        if (Repair.isDisabled(run.timeline())) {
            cluster.disableRepair();
        }
    }

    @Override
    public void close() {
        lateChecks.ifPresent(LateChecks::close);
        context.getExecutionException().ifPresent(failure -> failed(context, failure));
        if (!hasStarted && results.isEmpty()) {
            run.cancel();
            return;
        }
        if (results.isEmpty() && !AnnotationSupport.isAnnotated(context.getTestMethod(), TestFactory.class)) {
            results.add(Optional.empty());
        }
        List<TestFailure> failures = TestFailure.ofOneRun(results);
        if (isObserved) {
            run.finish(TestRun.worst(failures.stream().map(TestFailure::thrown)));
        } else {
            run.finishTests(failures);
        }
    }
}
