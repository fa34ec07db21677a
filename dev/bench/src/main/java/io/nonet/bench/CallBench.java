package io.nonet.bench;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.READY_AGAIN;
import static io.nonet.scenarios.workload.Polling.await;
import static java.util.Objects.requireNonNull;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.support.internal.Resources;
import io.nonet.topology.Agent;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Times the library's calls and the commands for faults inside JUnit, and beside each how long the agents needed in that same call. Prints
 * JSON on stdout.
 *
 * <p>Arguments: the script {@code nonet}, and the number of nodes, or {@code ten} for ten small tests.
 */
final class CallBench {
    private static final JobFile SHOP = new JobFile("web.nomad.hcl", Resources.text(CallBench.class, "web.nomad.hcl"));
    private static final Figures FIGURES = new Figures();

    private CallBench() {}

    public static void main(String[] arguments) {
        System.setProperty("bench.command", arguments[0]);
        System.setProperty("bench.nodes", arguments[1]);
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        long start = System.nanoTime();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(
                                        arguments[1].equals("ten") ? TenTests.class : Calls.class))
                                .build(),
                        results);
        FIGURES.add("all, with the launch and the removal, ms", millisSince(start));
        System.out.println(FIGURES.json().toPrettyString());
        results.getSummary().getFailures().forEach(failure -> System.err.println(failure.getException()));
        System.exit(results.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }

    private static <T> T time(String name, Supplier<T> call) {
        long start = System.nanoTime();
        T result = call.get();
        FIGURES.add(name + ", ms", millisSince(start));
        return result;
    }

    private static void run(String name, Runnable call) {
        time(name, () -> {
            call.run();
            return name;
        });
    }

    /** Also notes when the agents first say that they are done, by their API alone. */
    private static void run(String name, Runnable call, Callable<Boolean> isDone) {
        long start = System.nanoTime();
        CompletableFuture<Long> agents = CompletableFuture.supplyAsync(
                () -> {
                    await(name, READY_AGAIN)
                            .pollInterval(Duration.ofMillis(50))
                            .ignoreExceptions()
                            .until(isDone);
                    return millisSince(start);
                },
                work -> new Thread(work).start());
        run(name, call);
        FIGURES.add(name + ": the agents, ms", agents.join());
    }

    private static boolean isDeployed(Cluster cluster, long version) {
        return cluster.nomad().jobs().history("shop").deployments().stream()
                .anyMatch(one -> one.jobVersion() == version && one.status().equals("successful"));
    }

    /** Two of them deploy a job. */
    static final class TenTests {
        @RegisterExtension
        static final NonetExtension NONET = NonetExtension.builder().build();

        @RepeatedTest(2)
        void deploys(Cluster cluster) {
            assertThat(time("deploy", () -> RunningJob.deploy(cluster, SHOP))).hasHealthyAllocations(2);
        }

        @RepeatedTest(4)
        void writesAKey(Cluster cluster) {
            cluster.consul().kv().put("key", "value");
            Assertions.assertThat(cluster.consul().kv().get("key")).isPresent();
        }

        @RepeatedTest(2)
        void findsTheLeaders(Cluster cluster) {
            cluster.leaders().consul();
            cluster.leaders().nomad();
        }

        @RepeatedTest(2)
        void killsAnAgent(Cluster cluster) {
            Chaos.on(cluster).kill(cluster.consulEndpoint("nomad-client-0")).close();
        }
    }

    static final class Calls {
        private static final int NODES = Integer.getInteger("bench.nodes", 9);

        @RegisterExtension
        static final NonetExtension NONET = NonetExtension.builder()
                .topology(
                        NODES == 3
                                ? Topology.of(Layout.THREE)
                                : Topology.builder().nomadClients(NODES - 6).build())
                .build();

        @Test
        void jobs(Cluster cluster) {
            AtomicReference<RunningJob> deployed = new AtomicReference<>();
            run("deploy", () -> deployed.set(RunningJob.deploy(cluster, SHOP)), () -> isDeployed(cluster, 0));
            RunningJob shop = requireNonNull(deployed.get());
            run("awaitHealthy of a healthy job", shop::awaitHealthy);
            run("hasHealthyAllocations", () -> assertThat(shop).hasHealthyAllocations(2));
            run("withoutOverlap", () -> assertThat(shop).withoutOverlap());
            run("runningIds", shop::runningIds);
            run("logs", shop::logs);
            run("exec", () -> shop.exec("true"));
            ServiceTraffic traffic = time("traffic", () -> shop.traffic("/"));
            run("hasNoFailures", () -> assertThat(traffic).hasNoFailures());
            run("traffic.close", traffic::close);
            run(
                    "update, awaitHealthy",
                    () -> shop.update(SHOP.withVariable("release", "2")).awaitHealthy(),
                    () -> isDeployed(cluster, 1));
            run("scale, awaitHealthy", () -> shop.scale(3).awaitHealthy(), () -> isDeployed(cluster, 2));
            NodeSpec client = time("anyClient", shop::anyClient);
            run(
                    "drain, awaitHealthyWithout",
                    () -> {
                        cluster.drain(client);
                        shop.awaitHealthyWithout(client);
                    },
                    () -> shop.allocations().stream()
                                    .filter(one ->
                                            isHealthy(one) && !one.nodeName().equals(client.name()))
                                    .count()
                            == 3);
            run("stop", () -> shop.stop(READY_AGAIN));
        }

        private static boolean isHealthy(Allocation allocation) {
            Allocation.DeploymentHealth health = allocation.deploymentStatus();
            return allocation.isRunning() && health != null && Boolean.TRUE.equals(health.healthy());
        }

        @Test
        void faults(Cluster cluster, Machines machines, Readiness readiness) {
            Chaos chaos = Chaos.on(cluster);
            NodeSpec client = spareClient(cluster);
            Callable<Boolean> answers = () -> cluster.consul(client).agent().self() != null
                    && cluster.nomad(client).agent().self() != null;
            run("one command on a node", () -> machines.of(client).exec(READY_AGAIN, List.of("true")));
            run("leaders", () -> cluster.leaders().consul());
            run("healAll with nothing to heal", chaos::healAll);
            run("isHealthy", () -> assertThat(cluster).isHealthy());
            run("isolate: close", time("isolate", () -> chaos.isolate(client))::close);
            run("cutOff: close", time("cutOff", () -> chaos.cutOff(cluster.consulEndpoint(client)))::close);
            run(
                    "slowDown: close",
                    time("slowDown", () -> chaos.slowDown(cluster.consulEndpoint(client), Duration.ofMillis(100)))
                            ::close);
            run("kill: close", time("kill", () -> chaos.kill(client, Agent.CONSUL))::close, answers);
            run("powerOff: close", time("powerOff", () -> chaos.powerOff(client))::close, answers);
            readiness.check().recover(READY_AGAIN);
            NodeSpec leader = cluster.leaders().nomad();
            Injection killed = chaos.kill(leader, Agent.NOMAD);
            run(
                    "awaitNomadOtherThan",
                    () -> cluster.leaders().awaitNomadOtherThan(leader),
                    () -> !cluster.leaders().nomadOfMost().equals(leader));
            killed.close();
        }

        @Test
        void commands(Cluster cluster) {
            String client = spareClient(cluster).name();
            // The first command after a build prepares Java's archive of classes.
            execute(cluster, "faults");
            command(cluster, "status");
            command(cluster, "faults");
            command(cluster, "heal");
            for (String fault : List.of(
                    "partition --isolate NODE",
                    "slow NODE host --latency 100ms",
                    "kill NODE consul",
                    "pause NODE consul",
                    "kill NODE machine")) {
                run("nonet " + fault, () -> execute(cluster, fault.replace("NODE", client)));
                String id = Chaos.on(cluster).active().get(0).id();
                run("nonet heal ID after " + fault, () -> execute(cluster, "heal " + id));
            }
        }

        private static NodeSpec spareClient(Cluster cluster) {
            List<NodeSpec> leaders =
                    List.of(cluster.leaders().consul(), cluster.leaders().nomad());
            return cluster.topology().nomadClients().stream()
                    .filter(client -> !leaders.contains(client))
                    .findFirst()
                    .orElseThrow();
        }

        private static void command(Cluster cluster, String words) {
            run("nonet " + words, () -> execute(cluster, words));
        }

        private static void execute(Cluster cluster, String words) {
            List<String> command = new ArrayList<>(List.of(System.getProperty("bench.command")));
            command.addAll(List.of((words + " --name " + cluster.name()).split(" ", -1)));
            try {
                Process process = new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
                if (process.onExit().join().exitValue() != 0) {
                    throw new IllegalStateException("nonet " + words + " has failed");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
