package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.cluster.internal.OperatingSystem;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.junit.internal.NotPassed;
import io.nonet.junit.internal.SeenTests;
import io.nonet.junit.internal.TestFailure;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.LeftOutSettings;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.TestDescription;
import org.testcontainers.lifecycle.TestLifecycleAware;

/**
 * A cluster as a Testcontainers resource, for use with {@code @Container}.
 *
 * <pre>{@code
 * @Testcontainers
 * class PaymentsTest {
 *     @Container
 *     static final NonetCluster nonet = NonetCluster.of(Topology.nineNodes());
 * }
 * }</pre>
 *
 * <p>{@link #start} launches the cluster; {@link #stop} removes it, and so does the end of the process. Its state is not reset between
 * tests. All its tests are recorded as one run, which fails if one of them does, and then has the logs and state of the nodes. Not
 * thread-safe.
 *
 * <p>If you start it yourself, the run's verdict is that of the tests that have ended before {@link #stop}; stop it in {@code @AfterAll}.
 * Without a stop, it is that of all tests until the process ends. If Nonet does not see how a test ends, the run is inconclusive, and has the
 * logs.
 *
 * <p>It reads the system properties of {@link NonetExtension}, but {@code nonet.cluster} only after {@link #orRunning}.
 *
 * <p>Nonet does not see how tests end if the cluster is in a resource of Quarkus, which has a class loader of its own, or if a test itself stops
 * the cluster. That does not affect the build's result. {@link NonetTest} does see the results of a {@code @QuarkusTest}.
 */
public final class NonetCluster implements Startable, TestLifecycleAware {
    private static final Logger LOG = LoggerFactory.getLogger(NonetCluster.class);
    /** How JUnit's id of a single test ends, unlike that of a class or a factory. */
    private static final Pattern ONE_TEST = Pattern.compile("/\\[(method|test-template-invocation):[^/]*$");

    private final Topology topology;
    /** The class that created it. */
    private final Class<?> owner;

    private final boolean mayUseRunning;

    private @Nullable Running running;

    private NonetCluster(Topology topology, Class<?> owner, boolean mayUseRunning) {
        this.mayUseRunning = mayUseRunning;
        this.topology = topology;
        this.owner = owner;
    }

    private record Running(TestRun run, PoolUse use, SeenTests tests, LateChecks checks) {}

    /** A cluster of this topology, not started yet. It gets a unique name instead of the topology's. */
    public static NonetCluster of(Topology topology) {
        Class<?> caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .getCallerClass();
        return new NonetCluster(requireNonNull(topology, "topology"), caller, false);
    }

    /**
     * A copy that uses the running cluster of the system property {@code nonet.cluster}, if that is set. That cluster is reset at the start
     * and after the last test, so <b>all jobs and keys in it are deleted</b>. It is never removed.
     */
    public NonetCluster orRunning() {
        return new NonetCluster(topology, owner, true);
    }

    /**
     * Launches the cluster and returns once it is ready; does nothing if it runs.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if it cannot be launched here
     * @throws io.nonet.cluster.NotReadyException if it is not ready in time
     */
    @Override
    public void start() {
        if (running != null) {
            return;
        }
        OperatingSystem.requireSupported();
        ClassPath.check();
        RunSettings settings = RunSettings.of(System.getProperties());
        Clock clock = Clock.systemUTC();
        Optional<String> attached = mayUseRunning ? settings.cluster() : Optional.empty();
        if (!mayUseRunning) {
            settings.cluster()
                    .ifPresent(name -> LOG.warn(
                            "This NonetCluster launches its own cluster; with orRunning() it would reset and use {}",
                            name));
        }
        ClusterRequest request = new ClusterRequest(
                settings.withVersions(owner, topology, Set.of()),
                attached.isEmpty(),
                false,
                settings.keep().orElse(Keep.ON_FAILURE));
        LeftOutSettings.requireNoneForNamedVersions(request.topology());
        PoolUse use = PoolUse.open(settings, attached);
        ClusterPool clusters = use.pool();
        RunRecord record = RunRecord.start(
                settings.runs(),
                "NonetCluster",
                Optional.of("the tests of " + owner.getSimpleName()),
                settings.seed(),
                clusters.actualTopology(request),
                clusters.prepareImage(request),
                "# run the tests that use the NonetCluster of " + owner.getName(),
                clock);
        TestRun run = new TestRun(record, request.keep());
        SeenTests tests = SeenTests.open(run::explain);
        run.reportAtExit(tests::failures);
        try {
            record.timeline().addListener(new TestLog());
            settings.gradleWarning().ifPresent(new Story(record.timeline())::warn);
            clusters.lend(request, run);
            TestGaps.describe(request.topology(), record.timeline());
            running = new Running(
                    run, use, tests, LateChecks.openForGaps(run.cluster().name()));
        } catch (RuntimeException | Error e) {
            tests.close();
            try (use) {
                run.finishTests(List.of(new TestFailure("the launch", owner, e)));
            }
            throw e;
        }
    }

    /**
     * Removes the cluster if it has launched it; does nothing if it does not run. Then it throws if the tests have passed with a gap, such as
     * a setting of the agents' files that their version lacks.
     */
    @Override
    public void stop() {
        Running was = running;
        running = null;
        if (was != null) {
            was.tests().close();
            was.checks().close();
            Optional<NotPassed> gap;
            try (PoolUse _ = was.use()) {
                List<TestFailure> failures = was.tests().failures();
                gap = failures.stream().anyMatch(failure -> TestRun.isDefinite(failure.thrown()))
                        ? Optional.empty()
                        : TestGaps.of(
                                was.run().cluster().topology(), was.checks().gaps());
                was.run()
                        .finishTests(gap.map(reason -> List.of(new TestFailure("the cluster", owner, reason)))
                                .orElse(failures));
            }
            if (gap.isPresent()) {
                throw gap.get();
            }
        }
    }

    /** Called by Testcontainers before each test that uses the cluster, or before the class if its tests share it. */
    @Override
    public void beforeTest(TestDescription description) {
        if (running != null) {
            running.tests().addUser(description.getTestId());
        }
    }

    /** Called by Testcontainers after each test that used the cluster, or after the class if its tests share it. */
    @Override
    public void afterTest(TestDescription description, Optional<Throwable> throwable) {
        // A class ends without an exception even if its tests have failed.
        if (running != null
                && (throwable.isPresent()
                        || ONE_TEST.matcher(description.getTestId()).find())) {
            running.tests()
                    .add(
                            description.getTestId(),
                            throwable.map(failure ->
                                    new TestFailure(description.getFilesystemFriendlyName(), owner, failure)));
        }
    }

    /**
     * The running cluster.
     *
     * @throws IllegalStateException if it was not started, or has been stopped
     */
    public Cluster cluster() {
        if (running == null) {
            throw new IllegalStateException(
                    "The cluster is not running: call start(), or annotate the field with @Container and the class with @Testcontainers");
        }
        return running.run().cluster();
    }
}
