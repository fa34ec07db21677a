package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.cluster.internal.egress.RefusedCalls;
import io.nonet.cluster.internal.evidence.Evidence;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.internal.FailureWords;
import io.nonet.junit.internal.NotPassed;
import io.nonet.junit.internal.TestFailure;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The recorded run of one JUnit test: its timeline, the cluster that it has borrowed, and the logs and state that are saved if it fails. */
final class TestRun {

    private static final Logger LOG = LoggerFactory.getLogger(TestRun.class);

    private final RunRecord record;
    private final Keep keepPolicy;

    /** What the cluster was doing at each failure. */
    private final Map<Throwable, String> summaries = Collections.synchronizedMap(new IdentityHashMap<>());

    /** The evidence of the first failure. The test's clean-up may remove its jobs before the run ends. */
    private volatile @Nullable Evidence atFailure;

    private volatile @Nullable RunningCluster cluster;
    private volatile Runnable giveBack = () -> {};
    private volatile Consumer<Cluster> beforeEnd = any -> {};
    private volatile Runnable beforeInterrupt = () -> {};
    private volatile Optional<Supplier<List<TestFailure>>> atExit = Optional.empty();
    private boolean isRecorded;
    private volatile boolean isGivenBack;
    private volatile boolean finished;
    private volatile boolean hasEvidence;

    /** @param keepPolicy what to keep after the test */
    TestRun(RunRecord record, Keep keepPolicy) {
        this.record = record;
        this.keepPolicy = keepPolicy;
    }

    /** Uses a cluster until {@link #finish}, which gives it back. */
    void use(RunningCluster borrowed, Runnable whenFinished) {
        cluster = borrowed;
        giveBack = whenFinished;
    }

    /** Lets its cluster record something just before the verdict. */
    void beforeEnd(Consumer<Cluster> action) {
        beforeEnd = action;
    }

    void beforeInterrupt(Runnable action) {
        beforeInterrupt = action;
    }

    RunningCluster cluster() {
        return requireNonNull(cluster, "a test that has no cluster");
    }

    /** Returns a text such as {@code ShopTest-answers}. */
    String name() {
        return folder().runId().replaceFirst("^[^-]*-", "");
    }

    RunFolder folder() {
        return record.folder();
    }

    Timeline timeline() {
        return record.timeline();
    }

    /** Whether to keep the cluster for inspection, even if the test passes. */
    boolean keep() {
        return keepPolicy == Keep.ALWAYS;
    }

    void failed(RunningCluster notReady, RuntimeException cause) {
        attachEvidence(notReady, notReady.directory(), notReady.machines(), notReady.systems());
    }

    /** Saves the logs and the state of all nodes, and keeps them even if the test passes. Does nothing with {@link Keep#NEVER}. */
    void attachEvidence(Cluster source, ClusterDirectory directory, Machines machines, AgentSystems systems) {
        if (keepPolicy != Keep.NEVER) {
            hasEvidence = true;
            folder().keep();
            Evidence known = atFailure;
            (known == null ? readEvidence(source, directory, machines, systems) : known).save(folder());
        }
    }

    /** Reads what the cluster is doing now, for the log and the saved files, and adds it to the exception. Safe to repeat. */
    void explain(Throwable failure) {
        if (cluster == null
                || isGivenBack
                || TestFailure.isAbort(failure)
                || ShutdownHook.isProcessEnding()
                || summaries.containsKey(failure)) {
            return;
        }
        try {
            Evidence evidence = readEvidence(
                    cluster(),
                    cluster().directory(),
                    cluster().machines(),
                    cluster().systems());
            if (atFailure == null) {
                atFailure = evidence;
            }
            String summary = "The cluster after the failure:\n    " + String.join("\n    ", evidence.summary());
            summaries.put(failure, summary);
            failure.addSuppressed(new ClusterSummary(summary));
        } catch (RuntimeException e) {
            // It must not hide the test's own.
            summaries.put(failure, "Cannot read the state of the cluster: " + e);
        }
    }

    private static Evidence readEvidence(
            Cluster cluster, ClusterDirectory directory, Machines machines, AgentSystems systems) {
        RefusedCalls refused = RefusedCalls.read(cluster, machines);
        return Evidence.of(
                cluster,
                directory,
                machines,
                systems,
                refused.isEmpty() ? List.of() : List.of(refused.words(cluster.topology())));
    }

    /** To follow a failure in the log; empty if the cluster was not read. */
    private String summaryOf(@Nullable Throwable failure) {
        return Optional.ofNullable(summaries.get(failure))
                .map(summary -> "\n  " + summary)
                .orElse("");
    }

    /**
     * Records the verdict, and saves the nodes' logs and state if the test failed or everything is kept. Then deletes the attachments that
     * are not to be kept, and gives the cluster back.
     *
     * @param failure the test's exception; null if it passed
     */
    void finish(@Nullable Throwable failure) {
        try {
            if (failure != null && ShutdownHook.isProcessEnding()) {
                // The exception comes from the interrupt, and says nothing about the cluster.
                recordInterrupt();
            } else {
                recordEnd(failure);
            }
        } finally {
            finished = true;
            giveBack();
        }
    }

    /** Ends the run of JUnit tests with the worst of their failures. Records the stack traces, and writes the page if one has failed. */
    void finishTests(List<TestFailure> failures) {
        try {
            if (ShutdownHook.isProcessEnding()) {
                reportExit();
            } else {
                recordTests(failures);
            }
        } finally {
            finished = true;
            giveBack();
        }
    }

    private synchronized void recordTests(List<TestFailure> failures) {
        if (isRecorded) {
            return;
        }
        isRecorded = true;
        Throwable worst = worst(failures.stream().map(TestFailure::thrown));
        try {
            failures.stream()
                    .filter(failure -> !(failure.thrown() instanceof NotPassed))
                    .forEach(failure ->
                            timeline().record(failure.observation(timeline().redaction())));
        } finally {
            recordEnd(worst);
        }
        failures.stream()
                .filter(other -> !other.thrown().equals(worst) && summaries.containsKey(other.thrown()))
                .distinct()
                .forEach(other -> LOG.warn(
                        "{} has failed, too: {}{}",
                        other.test(),
                        timeline().redaction().apply(FailureWords.reason(other.thrown())),
                        summaryOf(other.thrown())));
        if (!failures.stream().allMatch(TestFailure::isAborted)) {
            TestLog.showPage(folder());
        }
    }

    /** Gives the run these failures, with logs and a page, if the process ends before it is finished. */
    void reportAtExit(Supplier<List<TestFailure>> failures) {
        atExit = Optional.of(failures);
    }

    /** Ends the record because the process is ending; see {@link #reportAtExit}. Does nothing if it has a verdict. */
    void reportExit() {
        if (!finished) {
            atExit.ifPresentOrElse(failures -> recordTests(failures.get()), this::recordInterrupt);
        }
    }

    /** Gives the cluster back, and leaves no record: JUnit makes an instance even for a test that is disabled. */
    void cancel() {
        try {
            record.finish(Verdict.INCONCLUSIVE, "no test has run");
            folder().delete();
        } finally {
            finished = true;
            giveBack();
        }
    }

    /** Gives the cluster back before the run ends. Safe to repeat. */
    void giveBack() {
        Runnable once = giveBack;
        giveBack = () -> {};
        if (!finished) {
            recordAgentLogs();
        }
        isGivenBack = true;
        once.run();
    }

    private void recordAgentLogs() {
        try {
            if (cluster != null && !isGivenBack && !ShutdownHook.isProcessEnding()) {
                Evidence.recordAgentLogs(
                        cluster(), cluster().provisioner(), cluster().machines());
            }
        } catch (RuntimeException e) {
            // The run must still get its verdict, and the cluster must be given back.
            LOG.warn("Cannot record the agents' logs", e);
        }
    }

    /** Saves the logs and the state of its cluster, if it has one. */
    void saveEvidence() {
        if (cluster != null && !isGivenBack && keepPolicy != Keep.NEVER) {
            // A step, so that a command shows what it is waiting for.
            new Story(timeline())
                    .step(
                            "save the nodes' logs and state",
                            () -> attachEvidence(
                                    cluster(),
                                    cluster().directory(),
                                    cluster().machines(),
                                    cluster().systems()));
        }
    }

    /** Saves the logs for the last run on a cluster that has cost money, however it has ended. The logs go back to the cluster's launch. */
    void saveLastEvidence() {
        if (cluster != null && !hasEvidence) {
            attachEvidence(
                    cluster(),
                    cluster().directory(),
                    cluster().machines(),
                    cluster().systems());
        }
    }

    boolean isFinished() {
        return finished;
    }

    /** Ends the record because the process is being stopped; does nothing if it has a verdict. */
    void recordInterrupt() {
        try {
            beforeInterrupt.run();
        } catch (RuntimeException e) {
            // The cluster must still be removed.
            LOG.warn("Cannot record what was known at the interrupt", e);
        }
        record.finish(Verdict.INCONCLUSIVE, TestFailure.INTERRUPTED);
    }

    private void recordEnd(@Nullable Throwable failure) {
        RunFinished result = result(failure);
        boolean needsExplaining = result.verdict() != Verdict.PASSED && !TestFailure.isAbort(failure);
        Optional.ofNullable(cluster).ifPresent(beforeEnd);
        recordAgentLogs();
        // First, because saving logs and state takes seconds.
        record.finish(result.verdict(), result.reason());
        if (needsExplaining) {
            LOG.warn(
                    "{} in {}: {}{}\n  Repeat it with: {}",
                    result.verdict(),
                    folder().path(),
                    timeline().redaction().apply(result.reason()),
                    summaryOf(failure),
                    record.command());
        }
        if (needsExplaining || keep()) {
            saveEvidence();
        }
        if (keep()) {
            folder().keep();
        }
        folder().discard();
    }

    /**
     * The one of several tests' exceptions that decides their common verdict; null if there is none. A failure counts before a test that
     * proved nothing, and that before one that was aborted. Of equal ones the first counts.
     */
    static @Nullable Throwable worst(Stream<Throwable> failures) {
        return failures.min(Comparator.comparing((Throwable failure) -> !isDefinite(failure))
                        .thenComparing(TestFailure::isAbort))
                .orElse(null);
    }

    /** False if the test was only aborted, or proved nothing. */
    static boolean isDefinite(Throwable failure) {
        return result(failure).verdict() == Verdict.FAILED;
    }

    /** The verdict for a test that ended with this exception; null if it passed. */
    static RunFinished result(@Nullable Throwable failure) {
        if (failure == null) {
            return new RunFinished(Verdict.PASSED, RunFinished.EVERY_CHECK_HELD);
        }
        Optional<Throwable> incomplete = TestFailure.withCauses(failure)
                .filter(e -> e instanceof ClientException call && call.isIncompleteAnswer())
                .findFirst();
        if (incomplete.isPresent()) {
            return new RunFinished(Verdict.INCONCLUSIVE, FailureWords.reason(incomplete.get()));
        }
        Verdict verdict = TestFailure.isAbort(failure)
                ? Verdict.INCONCLUSIVE
                : failure instanceof Judged judged ? judged.verdict() : Verdict.FAILED;
        return new RunFinished(verdict, FailureWords.reason(failure));
    }
}
