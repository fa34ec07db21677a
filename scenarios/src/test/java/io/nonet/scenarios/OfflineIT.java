package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.internal.ProgramImage;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.SideContainer;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nothing on an offline cluster reaches a listener beside it, which all of it reaches once the rules are gone. */
class OfflineIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String IMAGE = "nonet/curl:1";
    private static final int PORT = 8080;

    /** Prints each request's path. */
    private static final String LISTENER =
            "daemon off; events {} http { log_format path $uri; access_log /dev/stdout path; server { listen 8080; return 200; } } user root;";

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder().layout(Layout.SINGLE).offline(true).build())
            .build();

    @Test
    void neitherTasksNorAgentsNorTheEngineGetOut(RunningCluster cluster) {
        ProgramImage.load(cluster, cluster.machines(), IMAGE, "/usr/bin/curl");
        Machine node = cluster.machines().of("node-0");
        try (SideContainer listener = SideContainer.start(
                cluster,
                cluster.provisioner(),
                cluster.machines(),
                "listener",
                List.of(new MachineFile("/listener.conf", LISTENER, 0644)),
                List.of("nginx", "-c", "/listener.conf"),
                PORT)) {
            String name = listener.networkName();
            assertThat(shell(node, "getent hosts " + name).stdout())
                    .as("a name outside")
                    .isEmpty();
            assertThat(shell(node, "getent hosts consul.service.consul").stdout())
                    .contains(node.address());

            shell(node, "nft delete table inet nonet_offline");
            String lookUp =
                    "unshare --mount sh -c 'mount --bind /etc/nonet/resolv.conf /etc/resolv.conf && getent hosts "
                            + name + "'";
            String address = shell(node, lookUp).stdout().split(" ", -1)[0];
            call(cluster, address, "open");
            Polling.await("the calls of the control", LIMIT)
                    .untilAsserted(() -> assertThat(listener.log())
                            .contains("/open-raw", "/open-docker", "/open-bridge", "/open-agent"));
            assertThat(shell(node, "docker pull " + address + ":" + PORT + "/a").stderr())
                    .doesNotContain("refused");

            node.run(LIMIT, "cannot load the rules again", List.of("nft", "-f", "/etc/nonet/link/rules.nft"));
            call(cluster, address, "closed");

            assertThat(shell(node, lookUp).stdout())
                    .as("the resolver of the host's engine")
                    .isEmpty();
            assertThat(shell(node, "docker pull " + address + ":" + PORT + "/a").stderr())
                    .contains("refused");
            assertThat(listener.log()).doesNotContain("/closed");
        }
    }

    /** Returns once a task in each kind of network has tried the address, and so has Nomad's agent, for an artifact. */
    private static void call(RunningCluster cluster, String address, String word) {
        String url = "http://" + address + ":" + PORT + "/" + word;
        String curl = "driver = \"docker\"\nconfig {\nimage = \"" + IMAGE
                + "\"\ncommand = \"/usr/bin/curl\"\nargs = [\"-m9\", \"" + url + "-%s\"]\n}";
        JobSpec spec = JobParser.of(new JobFile(
                        "call.nomad", """
                job "%s" {
                  type        = "sysbatch"
                  datacenters = ["dc1"]
                  group "raw" {
                    restart { attempts = 0 }
                    task "t" {
                      driver = "raw_exec"
                      config {
                        command = "curl"
                        args    = ["-m9", "%s-raw"]
                      }
                    }
                  }
                  group "docker" {
                    restart { attempts = 0 }
                    task "t" {
                      %s
                    }
                  }
                  group "bridge" {
                    restart { attempts = 0 }
                    network { mode = "bridge" }
                    task "t" {
                      %s
                    }
                  }
                  group "agent" {
                    restart { attempts = 0 }
                    task "t" {
                      driver = "raw_exec"
                      config { command = "true" }
                      artifact { source = "%2$s-agent" }
                    }
                  }
                }
                """.formatted(word, url, curl.formatted("docker"), curl.formatted("bridge"))))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems());
        // Without a plan, as with nomad job run: the clients have the image that a bridge needs.
        RunningJob job = RunningJob.run(cluster, spec);
        Polling.await("the end of all tasks", LIMIT)
                .until(job::allocations, all -> all.size() == 4 && all.stream().allMatch(Allocation::isEnded));
    }

    private static ExecResult shell(Machine node, String script) {
        return node.exec(LIMIT, List.of("sh", "-c", script));
    }
}
