package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;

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
 *   <li><b>Parameters:</b> constructors, tests and their lifecycle methods may take a {@link Cluster}, a
 *       {@link ConsulClient} and a {@link NomadClient} (of any server), a {@link Story}, a {@link Timeline}, a
 *       {@link RunFolder}, a {@link Topology} and a {@link Random}, whose seed is recorded.
 *   <li><b>Shared clusters:</b> test classes with the same topology share one cluster, one test at a time. It is removed after the last
 *       class (of JUnit's launcher session; with Surefire and Failsafe 3.5.4 and later that is all classes of a fork), or when the
 *       process is stopped. It is removed earlier if a test needs a cluster of another topology, or a fresh one, and no class in
 *       progress uses this one. So run classes of the same topology one after the other.
 *   <li><b>Clean state:</b> each test finds the cluster as it was after its launch. What cannot be undone quickly, such as an upgrade, gets
 *       the next test a new cluster, which is logged and recorded.
 *   <li><b>Set-up for a class:</b> if a {@code @BeforeAll} method takes one of these parameters, the cluster is reset before that. Between the
 *       tests of the class only their faults and configuration files are undone. The same holds for a constructor that runs once for the class.
 *   <li><b>Records:</b> each test has a run folder with its {@code run.json}. Unless the test passes, the nodes' logs and state and the
 *       tasks' output are saved there, too, with {@code report.html}, and the log and the exception say what the cluster was doing.
 *       The launch of a shared cluster is recorded with the first test that used it.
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
 *   <li>{@code nonet.gradle.task}: the path of Gradle's task, for that command
 *   <li>{@code nonet.seed}: the seed for everything random
 *   <li>{@code nonet.cluster}: the name of a running cluster that all tests use
 *       instead of launching one. It is reset before each test and at the end, so <b>all jobs and keys in it are deleted</b>
 *   <li>{@code nonet.consul}, {@code nonet.nomad}: the versions for tests that do not ask for certain ones; {@code nonet.consul.NAME}
 *       and {@code nonet.nomad.NAME} for the scenario of this name, even if it asks for others
 *   <li>{@code nonet.on}: {@code digitalocean} launches the clusters on droplets, in {@code nonet.region} and of {@code nonet.size}. It
 *       needs the artifact {@code nonet-cloud-adapter-do}, and in {@code nonet.budget} the US dollars that the whole build may spend
 *   <li>{@code nonet.ryuk}: {@code false} turns Testcontainers' Ryuk off
 * </ul>
 *
 * <p>Parallel tests of one topology take turns on one cluster. A class with a set-up holds the cluster until its end. If it waits for another
 * test in turn, as for a {@code @ResourceLock}, that test gets a cluster of its own; with {@code nonet.cluster} it fails instead. If a
 * {@code @MethodSource} takes the cluster, there is no reset between the invocations of its test.
 *
 * <p>A test that an assumption aborts is skipped in the report, and one that Ctrl-C cuts short is inconclusive. The command that repeats a
 * failed test is for the plugin that ran it. Run it in the folder in which you started the build.
 */
public final class NonetExtension
        implements BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterAllCallback,
                TestWatcher,
                InvocationInterceptor,
                ParameterResolver {
    /** The types of parameters that tests may have, and where their values come from. */
    private static final Map<Class<?>, Function<TestSession, Object>> PARAMETERS = Map.of(
            Cluster.class,
            session -> session.run.cluster(),
            // For the scenarios, and Nonet's own tests.
            RunningCluster.class,
            session -> session.run.cluster(),
            ConsulClient.class,
            session -> session.run.cluster().consul(),
            NomadClient.class,
            session -> session.run.cluster().nomad(),
            Story.class,
            session -> new Story(session.run.timeline()),
            Timeline.class,
            session -> session.run.timeline(),
            RunFolder.class,
            session -> session.run.folder(),
            Topology.class,
            session -> session.run.cluster().topology(),
            Random.class,
            session -> new Random(session.seed));

    private final TestSessions sessions;

    /** This constructor is for {@link NonetTest}, which registers this extension. */
    NonetExtension() {
        this(builder());
    }

    private NonetExtension(Builder builder) {
        this.sessions = new TestSessions(new ClusterRequest(builder.topology, builder.fresh, false, builder.keep));
    }

    /** A builder with the defaults: nine nodes, a shared cluster, attachments kept on failure. */
    public static Builder builder() {
        return new Builder();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        sessions.start(context);
    }

    /** Fails a test whose tasks have not stayed up. Reads the cluster of one that has failed, before {@code @AfterEach} can remove the cause. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        TestSession session = sessions.of(context);
        context.getExecutionException().ifPresentOrElse(session.run::explain, session::runLateChecks);
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        if (cause != null) {
            sessions.failed(context, cause);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException()
                .ifPresentOrElse(
                        failure -> sessions.failed(context, failure),
                        () -> sessions.ofSetUp(context).ifPresent(TestSession::watchOutTasks));
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        watchConnection(test, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        watchConnection(test, context);
    }

    private void watchConnection(Invocation<Void> test, ExtensionContext context) throws Throwable {
        RunningCluster cluster = sessions.of(context).run.cluster();
        StallWatch stalls = new StallWatch(cluster, cluster.machines());
        try {
            test.proceed();
        } catch (Exception | AssertionError failure) {
            throw stalls.judge(failure, context.getRequiredTestClass().isAnnotationPresent(Scenario.class));
        }
    }

    /** The dynamic tests of a factory share its run. JUnit does not tell the factory of their failures. */
    @Override
    public void interceptDynamicTest(
            Invocation<Void> test, DynamicTestInvocationContext dynamic, ExtensionContext context) throws Throwable {
        TestSession factory = sessions.ofFactory(context);
        try {
            test.proceed();
            factory.dynamicTestPassed();
        } catch (Throwable failure) {
            factory.failed(context, failure);
            throw failure;
        }
    }

    /** Lets the constructor of a test class use the same cluster as the test. JUnit asks this from 5.12 on. */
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
        if (context.getTestMethod().isEmpty()
                && parameter.getDeclaringExecutable() instanceof Constructor
                && !context.getTestInstanceLifecycle().equals(Optional.of(TestInstance.Lifecycle.PER_CLASS))) {
            throw new ParameterResolutionException(
                    "A " + type.getSimpleName()
                            + " in a test's constructor needs JUnit 5.12 or newer; with yours, make it a parameter of the test or of @BeforeEach.");
        }
        if (parameter.getDeclaringExecutable().isAnnotationPresent(AfterAll.class) && !sessions.isSetUp(context)) {
            throw new ParameterResolutionException(
                    "@AfterAll would get a cluster that was just reset. Give @BeforeAll a Cluster parameter, too, or use @AfterEach.");
        }
        return requireNonNull(PARAMETERS.get(type)).apply(sessions.of(context));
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
