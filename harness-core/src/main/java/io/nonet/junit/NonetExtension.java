package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ClusterPlace;
import io.nonet.cluster.Keep;
import io.nonet.cluster.Provisioner;
import io.nonet.cluster.RunRecord;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A JUnit extension that gives each test a running cluster. Use {@link NonetTest}, or register it yourself with a topology built in
 * Java:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final NonetExtension nonet = NonetExtension.builder()
 *         .topology(Topology.builder().nomadClients(5).build())
 *         .build();
 * }</pre>
 *
 * <ul>
 *   <li><b>Parameters:</b> constructors, tests, {@code @BeforeEach} and {@code @AfterEach} methods may take a {@link Cluster}, a
 *       {@link ConsulClient} and a {@link NomadClient} (of the first server), a {@link Story}, a {@link Timeline}, a
 *       {@link RunFolder}, a {@link Topology} and a {@link Random}, whose seed is recorded.
 *   <li><b>Shared clusters:</b> test classes with the same topology share one cluster, one test at a time. It is removed after the last
 *       class (of JUnit's launcher session; with Surefire and Failsafe 3.5.4 and later that is all classes of a fork), or when the
 *       process is stopped. It is removed earlier if a test needs a cluster of another topology, or a fresh one, and no class in
 *       progress uses this one. So run classes of the same topology one after the other.
 *   <li><b>Clean state:</b> before each test the cluster is reset. Only its own jobs, allocations, variables, keys, sessions, services
 *       and checks are left; all services run, all Nomad clients are eligible, and the cluster is ready. If the reset fails, the
 *       cluster is replaced with a new one, which is logged and recorded.
 *   <li><b>Records:</b> each test has a run folder with its {@code run.json}. Unless the test passes, the nodes' logs and state are
 *       saved there, too. The launch of a shared cluster is recorded with the first test that used it.
 *   <li><b>Failures:</b> without a container engine all tests fail at once, for the same reason; none is skipped.
 * </ul>
 *
 * <p>It does not read {@code nonet.yaml}, as the commands do: a test gets the same cluster in whatever folder it runs. To share that file
 * with the commands, name it in {@link NonetTest#config}.
 *
 * <p>System properties:
 *
 * <ul>
 *   <li>{@code nonet.runs}: the folder for run folders; default {@code runs}
 *   <li>{@code nonet.keep}: {@code always}, {@code on-failure} or {@code never}; see {@link Keep}
 *   <li>{@code nonet.repeat}: the command that is recorded for repeating a test; {@code nonet.repeat.NAME} for the scenario of this name
 *   <li>{@code nonet.seed}: the seed for everything random
 *   <li>{@code nonet.cluster}: the name of a running cluster, launched from the parent folder of {@code nonet.runs}, that all tests use
 *       instead of launching one. It is reset before each test and at the end, so <b>all jobs and keys in it are deleted</b>
 *   <li>{@code nonet.consul}, {@code nonet.nomad}: the versions for tests that do not ask for certain ones; {@code nonet.consul.NAME}
 *       and {@code nonet.nomad.NAME} for the scenario of this name, even if it asks for others
 *   <li>{@code nonet.ryuk}: {@code false} turns Testcontainers' Ryuk off
 * </ul>
 */
public final class NonetExtension implements BeforeEachCallback, InvocationInterceptor, ParameterResolver {
    /** The types of parameters that tests may have, and where their values come from. */
    private static final Map<Class<?>, Function<TestSession, Object>> PARAMETERS = Map.of(
            Cluster.class, session -> session.run().cluster(),
            ConsulClient.class, session -> session.run().cluster().consul(),
            NomadClient.class, session -> session.run().cluster().nomad(),
            Story.class, session -> new Story(session.run().timeline()),
            Timeline.class, session -> session.run().timeline(),
            RunFolder.class, session -> session.run().folder(),
            Topology.class, session -> session.run().cluster().topology(),
            Random.class, session -> new Random(session.seed()));

    private static final Namespace NAMESPACE = Namespace.create(NonetExtension.class);
    /** Random seeds are below this limit, so that they are easy to type. */
    private static final int SEED_LIMIT = 1_000_000;

    /** What tests without {@link NonetTest} need. */
    private final ClusterRequest defaultRequest;

    /** For {@link NonetTest}, which registers this extension. */
    NonetExtension() {
        this(builder());
    }

    private NonetExtension(Builder builder) {
        this.defaultRequest = new ClusterRequest(builder.topology, builder.fresh, false, builder.keep);
    }

    /** A builder with the defaults: nine nodes, a shared cluster, attachments kept on failure. */
    public static Builder builder() {
        return new Builder();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        // There is no afterEach: at the end of the test JUnit's store calls TestSession.close.
        session(context);
    }

    /** The dynamic tests of a factory share its run. JUnit does not tell the factory of their failures. */
    @Override
    public void interceptDynamicTest(
            Invocation<Void> test, DynamicTestInvocationContext dynamic, ExtensionContext context) throws Throwable {
        try {
            test.proceed();
        } catch (Throwable failure) {
            requireNonNull(context.getStore(NAMESPACE).get(TestSession.class, TestSession.class))
                    .failures()
                    .add(failure);
            throw failure;
        }
    }

    /** Lets the constructor of a test class use the same cluster as the test. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return PARAMETERS.containsKey(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException("A " + type.getSimpleName()
                    + " can only be injected for one test, because the cluster is reset before each test."
                    + " Use a parameter of the test or of @BeforeEach, not of @BeforeAll, @AfterAll or a"
                    + " constructor that runs once for the class.");
        }
        return requireNonNull(PARAMETERS.get(type)).apply(session(context));
    }

    private TestSession session(ExtensionContext context) {
        return context.getStore(NAMESPACE)
                .getOrComputeIfAbsent(TestSession.class, key -> beginTest(context), TestSession.class);
    }

    /** Begins the test's run and borrows a cluster, which is launched or reset first. If that fails, the run ends with the reason. */
    private TestSession beginTest(ExtensionContext context) {
        Class<?> test = context.getRequiredTestClass();
        String method = context.getRequiredTestMethod().getName();
        RunSettings settings = RunSettings.of(System.getProperties());
        ClusterRequest request = request(context, settings);
        ClusterPool clusters = clusterPool(context, settings);
        if (!request.fresh()) {
            // JUnit closes the result after the last test of the class.
            classContext(context)
                    .getStore(NAMESPACE)
                    .getOrComputeIfAbsent(request.sharingKey(), clusters::retain, AutoCloseable.class);
        }
        long seed = settings.seed()
                .orElseGet(() -> (long) ThreadLocalRandom.current().nextInt(SEED_LIMIT));
        Topology topology = clusters.actualTopology(request);
        RunRecord record = RunRecord.start(
                settings.runs(),
                test.getSimpleName() + "-" + method,
                title(context),
                Optional.of(seed),
                topology,
                clusters.prepareImage(request),
                settings.repeatCommand(test, method, seed),
                Clock.systemUTC());
        TestRun run = new TestRun(record, request.keep());
        RunObserver observer = context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(RunObserver.class))
                .get(RunObserver.class, RunObserver.class);
        if (observer != null) {
            run.timeline()
                    .addListener(observer.began(test, method, seed, run.folder().path()));
        }
        try {
            AnnotationSupport.findAnnotation(test, Scenario.class)
                    .ifPresent(scenario -> ClusterRequest.requireVersions(scenario, topology));
            clusters.lend(request, run);
            return new TestSession(context, run, seed, new CopyOnWriteArrayList<>());
        } catch (RuntimeException | Error e) {
            run.finish(e);
            throw e;
        }
    }

    /** The test's own name in words. One of several invocations of a method also has JUnit's name for it, such as {@code [2] green}. */
    private static Optional<String> title(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        Optional<String> written =
                AnnotationSupport.findAnnotation(method, DisplayName.class).map(DisplayName::value);
        boolean oneOfSeveral =
                context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent();
        return oneOfSeveral ? Optional.of(written.orElse(method.getName()) + " " + context.getDisplayName()) : written;
    }

    private ClusterRequest request(ExtensionContext context, RunSettings settings) {
        Class<?> test = context.getRequiredTestClass();
        Optional<NonetTest> annotation =
                AnnotationSupport.findAnnotation(test, NonetTest.class, context.getEnclosingTestClasses());
        ClusterRequest request =
                annotation.map(found -> ClusterRequest.of(test, found)).orElse(defaultRequest);
        Set<Agent> chosen = EnumSet.noneOf(Agent.class);
        annotation.filter(found -> !found.consul().isEmpty()).ifPresent(found -> chosen.add(Agent.CONSUL));
        annotation.filter(found -> !found.nomad().isEmpty()).ifPresent(found -> chosen.add(Agent.NOMAD));
        // The command nonet scenario run has applied its topology file and its options already.
        Topology given = context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(Topology.class))
                .get(test, Topology.class);
        return new ClusterRequest(
                given == null ? settings.withVersions(test, request.topology(), chosen) : given,
                request.fresh(),
                request.moreServers(),
                settings.keep().orElse(request.keep()),
                request.needs().isEmpty()
                        ? List.of()
                        : Stream.concat(
                                        request.needs().stream(),
                                        ClusterRequest.needs(context.getRequiredTestMethod()).stream())
                                .toList());
    }

    /** The pool of JUnit's launcher session. Surefire's forks run each class by a request of its own within that session. */
    private static ClusterPool clusterPool(ExtensionContext context, RunSettings settings) {
        Clock clock = Clock.systemUTC();
        Path folder = settings.workingDirectory();
        // A running cluster may be on another provider than the container engine.
        Supplier<Provisioner> connect = () -> settings.cluster()
                .flatMap(name -> ClusterPlace.find(name, folder, System.getenv(), clock))
                .orElseGet(settings::docker);
        return context.getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE)
                .getOrComputeIfAbsent(
                        ClusterPool.class,
                        key -> new ClusterPool(connect, folder, clock, settings.cluster()),
                        ClusterPool.class);
    }

    /** The context of a test's class. It need not be the parent: there may be a test template in between. */
    private static ExtensionContext classContext(ExtensionContext test) {
        ExtensionContext context = test;
        while (context.getTestMethod().isPresent()) {
            context = context.getParent().orElseThrow();
        }
        return context;
    }

    /**
     * A test with its run and its cluster. It is in JUnit's store, which closes it at the end of the test.
     *
     * @param failures of its dynamic tests
     */
    private record TestSession(ExtensionContext context, TestRun run, long seed, List<Throwable> failures)
            implements AutoCloseable {
        @Override
        public void close() {
            run.finish(TestRun.worst(Stream.concat(context.getExecutionException().stream(), failures.stream())));
        }
    }

    /** Builds an extension with a topology made in Java; not thread-safe. */
    public static final class Builder {
        private Topology topology = Topology.nineNodes();
        private boolean fresh;
        private Keep keep = Keep.ON_FAILURE;

        private Builder() {}

        /** The topology of the cluster, which gets a unique name instead of the topology's. */
        public Builder topology(Topology value) {
            topology = requireNonNull(value, "topology");
            return this;
        }

        /** Launches a new cluster for each test and removes it afterwards. */
        public Builder fresh() {
            fresh = true;
            return this;
        }

        /** What is kept after a test; the system property {@code nonet.keep} overrides it. */
        public Builder keep(Keep value) {
            keep = requireNonNull(value, "keep");
            return this;
        }

        public NonetExtension build() {
            return new NonetExtension(this);
        }
    }
}
