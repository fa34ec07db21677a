package io.nonet.junit;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Evidence;
import io.nonet.cluster.Keep;
import io.nonet.cluster.LaunchFailure;
import io.nonet.cluster.RunRecord;
import io.nonet.cluster.ShutdownHook;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The run of one test: records on its timeline, which writes them to the run file, and saves logs and state in its folder.
 *
 * @param keepPolicy what to keep after the test
 * @param repeatCommand the command that repeats this test
 */
record TestRun(RunRecord record, Keep keepPolicy, String repeatCommand) implements LaunchFailure {
    private static final Logger LOG = LoggerFactory.getLogger(TestRun.class);

    /**
     * Creates the run's folder and file, and records the start of the test.
     *
     * @param name the test's name, which becomes part of the folder's name
     * @param displayName the test's name in words; empty if it has none
     * @param seed the seed for everything random in the test; empty if nothing is
     * @param images the ids of the machine images by name
     * @throws io.nonet.observe.RunFileException if the folder or the file cannot be written
     */
    static TestRun begin(
            Path runs,
            String name,
            Optional<String> displayName,
            Optional<Long> seed,
            ClusterRequest request,
            Map<String, String> images,
            String repeatCommand,
            Clock clock) {
        RunRecord record =
                RunRecord.start(runs, name, displayName, seed, request.topology(), images, repeatCommand, clock);
        return new TestRun(record, request.keep(), repeatCommand);
    }

    RunFolder folder() {
        return record.folder();
    }

    Timeline timeline() {
        return record.timeline();
    }

    /** Whether to keep the cluster for inspection, even if the test passes. */
    @Override
    public boolean keep() {
        return keepPolicy == Keep.ALWAYS;
    }

    @Override
    public void failed(Cluster cluster, RuntimeException cause) {
        attachEvidence(cluster);
    }

    /** Saves the logs and the state of all nodes, and keeps them even if the test passes. Does nothing with {@link Keep#NEVER}. */
    void attachEvidence(Cluster cluster) {
        if (keepPolicy != Keep.NEVER) {
            folder().keep();
            Evidence.collect(cluster, folder());
        }
    }

    /**
     * Records the verdict, and saves the nodes' logs and state if the test failed or everything is kept. Then deletes the attachments that
     * are not to be kept.
     *
     * <p>The HTML page is made from the run file when all tests have ended: by {@code ScenarioRunner} for {@code nonet scenario run}, by
     * {@code scenarios/pom.xml} for {@code mvn verify}, else by {@code nonet report}.
     *
     * @param failure the test's exception; null if it passed
     * @param cluster null if the test did not get one
     */
    void finish(@Nullable Throwable failure, @Nullable Cluster cluster) {
        if (failure != null && ShutdownHook.isProcessEnding()) {
            // The exception comes from the interrupt, and says nothing about the cluster.
            record.finish(Verdict.INCONCLUSIVE, "interrupted");
            return;
        }
        RunFinished result = result(failure);
        boolean passed = result.verdict() == Verdict.PASSED;
        // First, because saving logs and state takes seconds.
        record.finish(result.verdict(), result.reason());
        if (!passed) {
            LOG.warn(
                    "{} in {}: {}\n  Repeat it with: {}",
                    result.verdict(),
                    folder().path(),
                    timeline().redaction().apply(result.reason()),
                    repeatCommand);
        }
        if (cluster != null && keepPolicy != Keep.NEVER && (!passed || keep())) {
            // A step, so that a command shows what it is waiting for. The run file has already ended.
            new Story(timeline()).step("save the nodes' logs and state", () -> attachEvidence(cluster));
        }
        if (keep()) {
            folder().keep();
        }
        folder().discard();
    }

    /** The verdict for a test that ended with this exception; null if it passed. */
    static RunFinished result(@Nullable Throwable failure) {
        if (failure == null) {
            return new RunFinished(Verdict.PASSED, "every check held");
        }
        Verdict verdict = failure instanceof TestAbortedException
                ? Verdict.INCONCLUSIVE
                : failure instanceof Judged judged ? judged.verdict() : Verdict.FAILED;
        return new RunFinished(verdict, Story.reason(failure));
    }
}
