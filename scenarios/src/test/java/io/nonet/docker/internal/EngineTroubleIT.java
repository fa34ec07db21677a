package io.nonet.docker.internal;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.StalledConnectionError;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.evidence.Evidence;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.launch.LaunchRequest;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.SilentLaunch;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.model.Container;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A test's cluster needs only the engine's API, and trouble with that is never taken for trouble of the cluster. */
@Timeout(120)
class EngineTroubleIT {
    private static final Duration LIMIT = Duration.ofSeconds(45);

    private static final JobFile WEB = new JobFile("web.nomad.hcl", """
            job "web" {
              group "web" {
                network {
                  port "http" {}
                }
                update { min_healthy_time = "1s" }
                service {
                  name = "web"
                  port = "http"
                }
                task "web" {
                  driver = "raw_exec"
                  config {
                    command = "nginx"
                    args    = ["-c", "${NOMAD_TASK_DIR}/nginx.conf"]
                  }
                  template {
                    destination = "local/nginx.conf"
                    data        = "daemon off; events {} http { server { listen {{ env `NOMAD_PORT_http` }}; return 200; } }"
                  }
                }
              }
            }
            """);

    private static BreakableEngine engine;
    private static RunningCluster cluster;

    @BeforeAll
    static void launch(@TempDir Path folder) throws IOException {
        engine = new BreakableEngine(folder.resolve("engine.sock"));
        Clock clock = Clock.systemUTC();
        Topology topology = Topology.of(Layout.SINGLE)
                .withName("engine-trouble-" + ProcessHandle.current().pid());
        DockerProvisioner provisioner = new DockerProvisioner(engine::connection, Map.of(), false);
        provisioner.prepare(topology, _ -> {});
        cluster = SilentLaunch.launch(
                new ExistingClusters(provisioner, clock, folder),
                topology,
                LaunchRequest.Purpose.ONE_COMMAND,
                ClusterLauncher.DEFAULT_LIMIT,
                Timeline.start(clock));
    }

    @AfterEach
    void mend() throws IOException {
        engine.close();
        engine.listen();
        Waiting.await("the cluster")
                .atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> cluster.consul().kv().put("mended", "yes"));
    }

    @AfterAll
    static void remove() throws IOException {
        try {
            cluster.close();
        } finally {
            engine.close();
        }
    }

    @Test
    void noPortIsPublished() throws IOException {
        assertThat(containers())
                .hasSize(2)
                .allSatisfy(
                        container -> assertThat(container.getPorts()).allMatch(port -> port.getPublicPort() == null));
    }

    @Test
    void aStreamThatBreaksRepeatsNoCommandAndKeepsTheAddresses() throws IOException {
        Machine machine = cluster.machines().all().getFirst();
        URI address = machine.consul();
        Supplier<ExecResult> running =
                Parallel.begin(() -> machine.exec(LIMIT, List.of("sh", "-c", "echo ran >>/tmp/runs; sleep 30")));
        Waiting.await("the command")
                .atMost(LIMIT)
                .until(() ->
                        machine.exec(LIMIT, List.of("test", "-s", "/tmp/runs")).succeeded());
        Duration stalled = machine.timeStalled();

        engine.close();
        engine.listen();

        assertThatThrownBy(running::get)
                .isInstanceOfAny(MachineException.class, EnvironmentUnusableException.class)
                .hasMessageContaining("engine");
        assertThat(machine.exec(LIMIT, List.of("cat", "/tmp/runs")).stdout()).isEqualTo("ran\n");
        assertThat(machine.consul()).isEqualTo(address);
        assertThat(machine.timeStalled()).isGreaterThan(stalled);
    }

    @Test
    void aLostEngineIsToldAndEndsTheRelay() throws IOException {
        engine.close();

        assertThatThrownBy(() -> cluster.consul().kv().put("key", "value"))
                .isInstanceOf(EnvironmentUnusableException.class);
        assertThatThrownBy(() -> cluster.leaders().nomad()).isInstanceOf(EnvironmentUnusableException.class);
        assertThat(Evidence.of(cluster, cluster.directory(), cluster.machines(), cluster.systems(), List.of())
                        .summary())
                .isNotEmpty()
                .allMatch(line -> line.contains("The engine"));
        Waiting.await("the end of the relay, which tells other builds that the cluster is abandoned")
                .atMost(LIMIT)
                .until(() -> containers().stream()
                        .anyMatch(one -> one.getLabels().containsKey(Labels.RELAY)
                                && one.getState().equals("exited")));
    }

    @Test
    void aStalledEngineIsToldAndFailsNoJob() {
        ServiceTraffic traffic = RunningJob.deploy(cluster, WEB).traffic("/");
        assertThat(traffic).hasNoFailures();
        long start = System.nanoTime();

        engine.stall();

        assertThatThrownBy(() -> cluster.consul().kv().put("key", "value"))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("stalled");
        assertThatThrownBy(() -> cluster.machines().all().getFirst().isUp())
                .isInstanceOf(EnvironmentUnusableException.class);
        assertThatThrownBy(() -> cluster.machines().all().getFirst().exec(LIMIT, List.of("true")))
                .isInstanceOf(EnvironmentUnusableException.class);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(LIMIT);

        engine.resume();

        assertThatThrownBy(() -> assertThat(traffic).hasNoFailures()).isInstanceOf(StalledConnectionError.class);
        // Its search for instances may have met the stall, too.
        assertThat(Stream.ofNullable(catchThrowable(traffic::close)))
                .allMatch(EnvironmentUnusableException.class::isInstance);
    }

    private static List<Container> containers() throws IOException {
        try (DockerClient docker = EngineChoice.open()) {
            return ClusterResources.find(docker, cluster.name()).containers();
        }
    }
}
