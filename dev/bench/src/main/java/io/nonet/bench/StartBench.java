package io.nonet.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import io.nonet.chaos.Chaos;
import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.testcontainers.consul.ConsulContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Times a test's JVM from its start to the first line of a test, beside Testcontainers' {@code ConsulContainer}, and the reset between tests.
 * Each figure is from a new JVM, and the kinds take turns. Prints JSON on stdout and progress on stderr.
 *
 * <p>Arguments: the number of runs, and optionally the class path of another build of Nonet to compare with.
 */
final class StartBench {
    private static final String MARK = "bench: ";
    private static final String FIRST_LINE = "first line";
    private static final String PLAIN = "plain JUnit";
    private static final String CONTAINER = "ConsulContainer";

    private StartBench() {}

    public static void main(String[] arguments) throws IOException {
        String own = System.getProperty("java.class.path");
        Figures figures = new Figures();
        for (int run = 0; run < Integer.parseInt(arguments[0]); run++) {
            fork(PLAIN, "", own, figures);
            fork(CONTAINER, "", own, figures);
            for (String cluster : List.of("one Consul server", "three Consul servers", "single", "nine")) {
                fork(cluster, "", own, figures);
                if (arguments.length > 1 && !cluster.contains("Consul")) {
                    fork(cluster, ", other build", arguments[1] + File.pathSeparator + own, figures);
                }
            }
            System.err.println("run " + (run + 1) + ": " + figures.last());
        }
        ObjectNode json = figures.json();
        ToDoubleFunction<String> median = kind ->
                json.path(kind + ": " + FIRST_LINE + ", ms").path("median").asDouble();
        ObjectNode ratios = json.objectNode();
        json.fieldNames().forEachRemaining(name -> {
            String kind = name.split(": ", -1)[0];
            ratios.put(
                    kind,
                    (median.applyAsDouble(kind) - median.applyAsDouble(PLAIN))
                            / (median.applyAsDouble(CONTAINER) - median.applyAsDouble(PLAIN)));
        });
        json.set("time beyond plain JUnit, as a multiple of ConsulContainer's", ratios);
        System.out.println(json.toPrettyString());
    }

    private static void fork(String kind, String suffix, String classPath, Figures figures) throws IOException {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-Dnonet.ryuk=false",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-Dbench.kind=" + kind,
                        "-Dbench.start=" + System.currentTimeMillis(),
                        "-cp",
                        classPath,
                        Fork.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = process.inputReader(UTF_8)) {
            output.lines()
                    .filter(line -> line.startsWith(MARK))
                    .map(line -> line.substring(MARK.length()).split("=", -1))
                    .forEach(figure ->
                            figures.add(kind + suffix + ": " + figure[0] + ", ms", Long.parseLong(figure[1])));
        }
        if (process.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(kind + suffix + " has failed");
        }
    }

    /** Runs the tests of one kind. */
    static final class Fork {
        private Fork() {}

        public static void main(String[] arguments) {
            Class<?> tests = switch (System.getProperty("bench.kind")) {
                case PLAIN -> Plain.class;
                case CONTAINER -> WithContainer.class;
                default -> WithNonet.class;
            };
            SummaryGeneratingListener summary = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(tests))
                                    .build(),
                            summary);
            summary.getSummary().printFailuresTo(new PrintWriter(System.err, true, UTF_8));
            System.exit(summary.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
        }
    }

    private static void print(String figure, long since) {
        System.out.println(MARK + figure + "=" + (System.currentTimeMillis() - since));
    }

    private static void firstLine() {
        print(FIRST_LINE, Long.getLong("bench.start"));
    }

    static final class Plain {
        @Test
        void starts() {
            firstLine();
        }
    }

    static final class WithContainer {
        @Test
        void starts() {
            try (ConsulContainer consul = new ConsulContainer(
                    DockerImageName.parse("nonet/bench-consul").asCompatibleSubstituteFor("hashicorp/consul"))) {
                consul.withCreateContainerCmdModifier(create -> requireNonNull(create.getHostConfig())
                                .withPortBindings(Stream.of(requireNonNull(create.getExposedPorts()))
                                        .map(port -> new PortBinding(Ports.Binding.bindIp("127.0.0.1"), port))
                                        .toList()))
                        .start();
                firstLine();
            }
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static final class WithNonet {
        @RegisterExtension
        static final NonetExtension NONET = NonetExtension.builder()
                .topology(
                        switch (System.getProperty("bench.kind")) {
                            case "one Consul server" ->
                                Topology.builder()
                                        .layout(Layout.SINGLE)
                                        .nomad(false)
                                        .build();
                            case "three Consul servers" ->
                                Topology.builder().nomad(false).build();
                            case "single" -> Topology.of(Layout.SINGLE);
                            default -> Topology.nineNodes();
                        })
                .build();

        private static final String STUBBORN = """
        job "stubborn" {
          group "g" {
            task "t" {
              driver       = "raw_exec"
              kill_timeout = "25s"
              config {
                command = "sh"
                args    = ["-c", "trap '' INT TERM; while :; do sleep 1; done"]
              }
            }
          }
        }
        """;

        /** When the last test ended, and what it has left. */
        private static long end;

        private static String left = "";

        @Test
        void aStarts(Cluster cluster) {
            firstLine();
            leave(cluster, "a key");
        }

        @Test
        void bLeavesAJob(Cluster cluster) {
            print("reset after " + left, end);
            if (cluster.topology().nomadClients().isEmpty()) {
                leave(cluster, "a key");
            } else {
                RunningJob.run(cluster, new JobFile("stubborn.nomad.hcl", STUBBORN))
                        .anyClient();
                leave(cluster, "a task that ignores its signal");
            }
        }

        @Test
        void cLeavesAFault(Cluster cluster) {
            print("reset after " + left, end);
            var _ = Chaos.on(cluster).kill(cluster.topology().nodes().getLast(), Agent.CONSUL);
            left = "a killed agent";
            end = System.currentTimeMillis();
        }

        @Test
        void dEnds() {
            print("reset after " + left, end);
        }

        private static void leave(Cluster cluster, String what) {
            cluster.consul().kv().put("left", "behind");
            left = what;
            end = System.currentTimeMillis();
        }
    }
}
