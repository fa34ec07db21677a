package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.OperatingSystem;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.junit.internal.RunObserver;
import io.nonet.junit.internal.Scenario;
import io.nonet.junit.internal.TestAnnotations;
import io.nonet.junit.internal.TestFailure;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.LeftOutSettings;
import java.lang.reflect.Method;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;

/** Begins the {@link TestSession} of each test or class, and finds it again in JUnit's stores. Thread-safe. */
final class TestSessions {
    /** This stands in place of a method's name. */
    private static final String OF_THE_CLASS = "beforeAll";

    private static final Namespace NAMESPACE = Namespace.create(TestSessions.class);
    /** Random seeds are below this limit, so that they are easy to type. */
    private static final int SEED_LIMIT = 1_000_000;

    /** What tests without {@code @NonetTest} need. */
    private final ClusterRequest defaultRequest;

    /** JUnit's ids of those that have a run. A test's store is closed when JUnit tells its outcome. */
    private final Set<String> recorded = ConcurrentHashMap.newKeySet();

    TestSessions(ClusterRequest defaultRequest) {
        this.defaultRequest = defaultRequest;
    }

    /** Notes that JUnit runs a test. At its end JUnit's store closes the session. */
    void start(ExtensionContext test) {
        TestSession session = of(test);
        session.start();
        test.getStore(NAMESPACE).put(TestSession.class, new Inherited(session));
    }

    TestSession ofFactory(ExtensionContext dynamicTest) {
        return requireNonNull(dynamicTest.getStore(NAMESPACE).get(TestSession.class, Inherited.class))
                .session();
    }

    /** Whether this class or one around it has taken a cluster. */
    boolean isSetUp(ExtensionContext context) {
        return recorded.contains(context.getUniqueId())
                || context.getParent().filter(this::isSetUp).isPresent();
    }

    /** Empty unless this class has taken a cluster. */
    Optional<TestSession> ofSetUp(ExtensionContext type) {
        return recorded.contains(type.getUniqueId()) ? Optional.of(of(type)) : Optional.empty();
    }

    /** Gives a run to what has failed before it asked for a cluster, such as a test whose application does not start. */
    void failed(ExtensionContext context, Throwable failure) {
        if (recorded.contains(context.getUniqueId()) || observer(context) != null || ShutdownHook.isProcessEnding()) {
            return;
        }
        try {
            OperatingSystem.requireSupported();
            ClassPath.check();
            RunSettings settings = RunSettings.of(System.getProperties());
            ClusterRequest request = request(context, settings);
            record(context, settings, request, request.topology(), Map.of())
                    .run
                    .finishTests(List.of(
                            new TestFailure(context.getDisplayName(), context.getRequiredTestClass(), failure)));
        } catch (EnvironmentUnusableException | TopologyException | IllegalArgumentException e) {
            // A wrong class path, topology or property allows no run. The test has failed for that reason.
        }
    }

    TestSession of(ExtensionContext context) {
        return JunitStores.open(
                context.getStore(NAMESPACE), context.getUniqueId(), TestSession.class, () -> begin(context));
    }

    /** Begins the run of a test or of a class's set-up, and borrows a cluster. If that fails, the run ends with the reason. */
    private TestSession begin(ExtensionContext context) {
        if (ShutdownHook.isProcessEnding()) {
            // JUnit goes on with the next test, which must not get a run.
            throw ClusterPool.beingStopped();
        }
        OperatingSystem.requireSupported();
        ClassPath.check();
        RunSettings settings = RunSettings.of(System.getProperties());
        ClusterRequest request = request(context, settings);
        // Surefire's forks run each class by a request of its own, within one session.
        ClusterPool clusters = JunitStores.open(
                        JunitStores.ofSession(context, NAMESPACE),
                        PoolUse.class,
                        PoolUse.class,
                        () -> PoolUse.open(settings, settings.cluster()))
                .pool();
        Topology topology = clusters.actualTopology(request);
        TestSession session = record(context, settings, request, topology, clusters.prepareImage(request));
        try {
            AnnotationSupport.findAnnotation(context.getTestClass(), Scenario.class)
                    .ifPresent(scenario -> ClusterRequest.requireVersions(scenario, topology));
            borrow(context, clusters, request, session);
            if (observer(context) == null) {
                TestGaps.describe(request.topology(), session.run.timeline());
            }
            session.takeLateChecks();
            return session;
        } catch (RuntimeException | Error e) {
            session.failed(context, e);
            session.close();
            throw e;
        }
    }

    private TestSession record(
            ExtensionContext context,
            RunSettings settings,
            ClusterRequest request,
            Topology topology,
            Map<String, String> images) {
        Class<?> test = context.getRequiredTestClass();
        Optional<String> method = context.getTestMethod().map(Method::getName);
        // The command nonet scenario run gives a repeated test its first seed as a parameter.
        long seed = settings.seed()
                .or(() -> context.getConfigurationParameter("nonet.seed", Long::valueOf))
                .orElseGet(() -> (long) ThreadLocalRandom.current().nextInt(SEED_LIMIT));
        RunRecord record = RunRecord.start(
                settings.runs(),
                test.getSimpleName() + "-" + method.orElse(OF_THE_CLASS),
                title(context),
                Optional.of(seed),
                topology,
                images,
                settings.repeatCommand(test, method.orElse(""), seed),
                Clock.systemUTC());
        TestRun run = new TestRun(record, request.keep());
        RunObserver observer = observer(context);
        run.timeline()
                .addListener(
                        observer == null
                                ? new TestLog()
                                : observer.began(
                                        test,
                                        method.orElse(OF_THE_CLASS),
                                        seed,
                                        run.folder().path()));
        settings.gradleWarning().ifPresent(new Story(run.timeline())::warn);
        recorded.add(context.getUniqueId());
        return new TestSession(context, run, seed, observer != null);
    }

    private static @Nullable RunObserver observer(ExtensionContext context) {
        return JunitStores.ofSession(context, Namespace.create(RunObserver.class))
                .get(RunObserver.class, RunObserver.class);
    }

    /** Borrows the cluster that a class around the test has set up, or else one of the pool, which is launched or reset first. */
    private static void borrow(
            ExtensionContext context, ClusterPool clusters, ClusterRequest request, TestSession session) {
        if (!request.fresh()) {
            Topology key = request.sharingKey();
            JunitStores.open(
                    classContext(context).getStore(NAMESPACE), key, AutoCloseable.class, () -> clusters.retain(key));
        }
        Object setUpKey = List.of(request.sharingKey(), request.fresh());
        Inherited setUp = context.getStore(NAMESPACE).get(setUpKey, Inherited.class);
        if (setUp == null) {
            clusters.lend(request, session.run);
        } else {
            clusters.follow(session.run);
            setUp.session().lend(session.run);
        }
        // Also for a method: it has invocations within it if the source of its arguments has taken the cluster.
        context.getStore(NAMESPACE).put(setUpKey, new Inherited(session));
    }

    /** The test's own name in words. One of several invocations of a method also has JUnit's name for it, such as {@code [2] green}. */
    private static Optional<String> title(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            return Optional.of("the set-up and clean-up of the class");
        }
        Method method = context.getRequiredTestMethod();
        Optional<String> written =
                AnnotationSupport.findAnnotation(method, DisplayName.class).map(DisplayName::value);
        boolean oneOfSeveral =
                context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent();
        return oneOfSeveral ? Optional.of(written.orElse(method.getName()) + " " + context.getDisplayName()) : written;
    }

    private ClusterRequest request(ExtensionContext context, RunSettings settings) {
        Class<?> test = context.getRequiredTestClass();
        Optional<TestAnnotations.Asked> asked = TestAnnotations.installed().asked(test, classesAround(context));
        ClusterRequest request = asked.map(TestAnnotations.Asked::request).orElse(defaultRequest);
        Set<Agent> chosen = EnumSet.noneOf(Agent.class);
        asked.ifPresent(found -> chosen.addAll(found.chosen()));
        // The command nonet scenario run has applied its topology file and its options already.
        Topology given =
                JunitStores.ofSession(context, Namespace.create(Topology.class)).get(test, Topology.class);
        Topology topology = given;
        if (topology == null) {
            topology = settings.withVersions(test, request.topology(), chosen);
            LeftOutSettings.requireNoneForNamedVersions(topology);
        }
        return new ClusterRequest(
                topology,
                request.fresh(),
                request.moreServers(),
                settings.keep().orElse(request.keep()),
                request.needs().isEmpty()
                        ? List.of()
                        : Stream.concat(
                                        request.needs().stream(),
                                        context.getTestMethod().stream()
                                                .flatMap(method -> TestAnnotations.installed().needs(method).stream()))
                                .toList());
    }

    /** The test's class, and then the classes around it. */
    private static List<Class<?>> classesAround(ExtensionContext context) {
        return Stream.iterate(
                        context, Objects::nonNull, inner -> inner.getParent().orElse(null))
                .<Class<?>>flatMap(around -> around.getTestClass().stream())
                .toList();
    }

    /** The context of a test's class. It need not be the parent: there may be a test template in between. */
    private static ExtensionContext classContext(ExtensionContext test) {
        ExtensionContext context = test;
        while (context.getTestMethod().isPresent()) {
            context = context.getParent().orElseThrow();
        }
        return context;
    }

    /** A session as the tests within it find it. JUnit would close the session itself a second time. */
    private record Inherited(TestSession session) {}
}
