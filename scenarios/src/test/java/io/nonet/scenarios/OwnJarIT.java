package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.TaskEndedException;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A jar of the user's build runs by the driver {@code java}, in a cluster that reaches nothing outside. */
class OwnJarIT {
    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder()
                    .consulServers(1)
                    .nomadServers(1)
                    .nomadClients(1)
                    .offline(true)
                    .build())
            .build();

    private static final JobFile JOB = new JobFile("orders.nomad", """
            job "orders" {
              datacenters = ["dc1"]
              update {
                canary           = 1
                min_healthy_time = "1s"
              }
              group "orders" {
                network {
                  port "http" {}
                }
                restart {
                  delay = "1s"
                }
                service {
                  name = "orders"
                  port = "http"
                  check {
                    type     = "tcp"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                task "orders" {
                  driver = "java"
                  artifact {
                    source = "https://repository.example/orders-1.4.jar"
                  }
                  config {
                    jar_path = "local/orders-1.4.jar"
                  }
                }
              }
            }
            """);
    private static final String SERVER = """
            var server = com.sun.net.httpserver.HttpServer.create(new java.net.InetSocketAddress(Integer.parseInt(System.getenv("NOMAD_PORT_http"))), 0);
            server.createContext("/", call -> { call.sendResponseHeaders(200, 3); call.getResponseBody().write("%s".getBytes()); call.close(); });
            server.start();
            """;

    @TempDir
    private Path folder;

    @Test
    void aNewBuildReplacesTheOldOneAndStartsAfterAPowerCut(RunningCluster cluster) throws IOException {
        assertThat(answer(RunningJob.deploy(cluster, build(SERVER.formatted("one")))))
                .isEqualTo("one");
        RunningJob job = RunningJob.deploy(cluster, build(SERVER.formatted("two")));
        assertThat(answer(job)).isEqualTo("two");

        Chaos.on(cluster).powerOff(job.anyClient()).heal();
        cluster.readiness().check().recover(Polling.READY_AGAIN);
        Set<String> old = job.runningIds();
        old.forEach(job.nomad().allocations()::stop);
        Polling.await("a new instance", Polling.READY_AGAIN)
                .until(job::healthy, now -> now.stream().anyMatch(one -> !old.contains(one.id())));
    }

    @Test
    void aJarThatCrashesEndsTheWaitWithItsOutput(Cluster cluster) {
        assertThatThrownBy(() -> RunningJob.deploy(cluster, build("throw new IllegalStateException(\"no database\");")))
                .isInstanceOf(TaskEndedException.class)
                .hasMessageContaining("no database");
    }

    @Test
    void aFileThatNothingWouldRunIsRefused(Cluster cluster) throws IOException {
        JobFile file = build("").withArtifact("billing", Files.writeString(folder.resolve("billing.jar"), "other"));
        assertThatThrownBy(() -> RunningJob.run(cluster, file))
                .isInstanceOf(JobFileException.class)
                .hasMessageContainingAll("billing", "orders-1.4.jar");
    }

    private static String answer(RunningJob job) {
        try (ServiceTraffic traffic = job.traffic("/")) {
            return traffic.requests().get(0).body();
        }
    }

    private JobFile build(String main) throws IOException {
        Path source = Files.writeString(
                folder.resolve("App.java"),
                "public class App { public static void main(String[] a) throws Exception {" + main + "}}");
        Path jar = folder.resolve("app.jar");
        run("javac", "--release", "17", "-proc:none", source.toString());
        run("jar", "-cfe", jar.toString(), "App", "-C", folder.toString(), "App.class");
        return JOB.withArtifact("orders", jar);
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
