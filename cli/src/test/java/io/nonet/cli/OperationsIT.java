package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of an operator, as a user types them. The drills test the procedures under load. */
class OperationsIT {
    private static final String SECRET = "a-value-of-the-snapshot";

    private final String name = "operated-" + UUID.randomUUID().toString().substring(0, 8);

    @TempDir
    private Path folder;

    @AfterEach
    void down() throws Exception {
        ok("down");
    }

    @Test
    void configuresCopiesAndRefusesWithoutAChange() throws Exception {
        up("");
        Files.writeString(folder.resolve("rack.hcl"), "log_level = \"debug\"\r\nclient { meta { rack = \"r7\" } }\r\n");
        assertThat(ok("configure nomad-client rack.hcl"))
                .contains("client.meta")
                .doesNotContain("log_level");
        assertThat(on("nomad-client-0", "nomad node status -self -verbose")).doesNotContain("r7");
        // As operators do before a restart.
        on("nomad-client-0", "nomad node drain -self -enable -yes");
        ok("configure nomad-client rack.hcl --restart");
        assertThat(ok("node add nomad-client")).contains("ineligible");
        on("nomad-client-0", "nomad node eligibility -self -enable");
        ok("node remove nomad-client-1");

        Files.writeString(folder.resolve("rack.hcl"), "client { host_volume \"x\" { path = \"/nowhere\" } }");
        assertThat(nonet(ExitCode.USAGE, "configure nomad-client-0 rack.hcl --restart"))
                .contains("/nowhere");
        Files.writeString(folder.resolve("level.hcl"), "log_level = \"verbose\"");
        nonet(ExitCode.USAGE, "configure nomad-server level.hcl --agent nomad");
        Files.writeString(folder.resolve("rack.hcl"), "nonsense = 1");
        assertThat(nonet(ExitCode.USAGE, "configure consul-server rack.hcl")).contains("nonsense");
        assertThat(on("nomad-client-0", "cat /etc/nomad.d/user-*; nomad node status -self -verbose"))
                .containsPattern("rack += r7")
                .doesNotContain("nowhere");

        byte[] bytes = new byte[9 << 20];
        new Random(1).nextBytes(bytes);
        Files.write(Files.createDirectories(folder.resolve("up/deep")).resolve("a 'b' $c"), bytes);
        ok("cp up consul-0:/root/");
        ok("cp consul-0:/root/up back");
        assertThat(folder.resolve("back/deep/a 'b' $c")).hasBinaryContent(bytes);
        nonet(ExitCode.USAGE, "cp consul-0:/nowhere .");

        nonet(ExitCode.USAGE, "node remove consul-0");
        nonet(ExitCode.USAGE, "node replace nomad-server-0");
        Files.delete(folder.resolve(".nonet/" + name + "/authority.pem"));
        assertThat(nonet(ExitCode.UNUSABLE, "rotate certificates")).contains("rotate ca");
        ok("rotate ca");
        ok("rotate certificates consul-0");
        ok("status");
    }

    @Test
    void linksTokensKeysAndFaultsFollowTheNodes() throws Exception {
        up(" --acl");
        ok("rotate gossip");
        ok("node add nomad-client");
        ok("partition nomad-client-0 / nomad-client-1");
        String id = on("nomad-client-1", "cat /var/lib/nomad/client/client-id");
        ok("node replace nomad-client-1 --new-address --keep-data");
        assertThat(on("nomad-client-1", "cat /var/lib/nomad/client/client-id")).isEqualTo(id);
        assertThat(on(
                        "nomad-client-0",
                        "curl -sk -m 2 https://$(getent hosts nomad-client-1 | cut -d' ' -f1):4646 || echo $?"))
                .as("curl's code for a time-out")
                .isEqualTo("28\n");

        ok("kill nomad-client-0 machine");
        ok("node remove nomad-client-0");
        assertThat(folder.resolve(".nonet/" + name + "/faults.json")).content().doesNotContain("nomad-client-0");
        ok("node wipe nomad-client-1");
        assertThat(on("nomad-client-1", "cat /var/lib/nomad/client/client-id")).isNotEqualTo(id);
        ok("partition --isolate nomad-client-1 --for 1s");
        assertThat(ok("status")).contains("nomad-client-1").doesNotContain("nomad-client-0");
    }

    @Test
    void operationsKnowTheFaultsAndEachOther() throws Exception {
        Files.writeString(folder.resolve("three.yaml"), "layout:\tthree\ndrivers: [raw_exec]\n");
        ok("up --config three.yaml");
        ok("kill node-1 consul");
        assertThat(nonet(ExitCode.FAILED, "restart node-1 consul")).contains("f1", "nonet heal");
        assertThat(nonet(ExitCode.UNUSABLE, "restart node-2 consul")).contains("quorum", "f1", "--force");
        ok("partition --isolate node-1");
        ok("heal f1");
        assertThat(nonet(ExitCode.UNUSABLE, "node replace node-2")).contains("quorum", "f2");
        nonet(ExitCode.UNUSABLE, "rotate gossip --agent nomad");
        ok("heal --wait");

        TestingCommand rotation = TestingCommand.start(folder, "rotate", "ca", "--name", name);
        await().atMost(Duration.ofMinutes(3)).until(() -> rotation.said().contains("add the new CA"));
        rotation.process().destroyForcibly().waitFor();
        assertThat(nonet(ExitCode.FAILED, "status")).contains("unfinished", "rotate ca");
        nonet(ExitCode.UNUSABLE, "node add nomad-client");
        ok("rotate ca");
        ok("status");

        // A system survives the wipe if it drops the dead server first. Consul is to do that, and Nomad is not.
        on("node-0", "nomad operator autopilot set-config -cleanup-dead-servers=false");
        ok("kill node-1 machine");
        // Without gossip, a leader that the wiped server has elected does not learn its new id, and stays to be seen.
        on("node-0", """
                for protocol in tcp udp; do
                  for chain in INPUT OUTPUT; do iptables -I $chain -p $protocol --dport 4648 -j DROP || exit; done
                done
                timeout 90 sh -c 'until [ $(consul operator raft list-peers -stale | grep -c node-) = 2 ]; do sleep 0.5; done'
                """);
        assertThat(nonet(ExitCode.FAILED, "node wipe node-2 --force")).contains("Nomad has no leader");
    }

    @Test
    void aClientIsAddedBesideADeadServerAndNotBesideAFrozenOne() throws Exception {
        Files.writeString(folder.resolve("four.yaml"), "layout: three\nnomad-clients: 1\ndrivers: [raw_exec]\n");
        ok("up --config four.yaml");
        ok("pause node-1 nomad");

        for (String operation :
                List.of("node add nomad-client", "node wipe nomad-client-0", "restart nomad-client-0 nomad")) {
            assertThat(nonet(ExitCode.UNUSABLE, operation)).contains("node-1", "f1");
        }

        ok("heal --wait");
        ok("kill node-1 nomad");
        ok("node add nomad-client");
        ok("heal --wait");
    }

    @Test
    void aSnapshotOfAnotherClusterStartsNoJob() throws Exception {
        up(" --acl");
        on("nomad-server-0", """
                nomad var put shop/db password=%s
                nomad job run - <<'END'
                job "mark" {
                  task "mark" {
                    service {
                      name     = "mark"
                      provider = "nomad"
                    }
                    driver = "raw_exec"
                    config {
                      command = "sh"
                      args    = ["-c", "touch /tmp/started; exec sleep 999"]
                    }
                  }
                  update { min_healthy_time = "1s" }
                }
                END
                """.formatted(SECRET));
        on("consul-0", "consul kv put shop/db " + SECRET);
        ok("snapshot save saved");
        nonet(ExitCode.USAGE, "snapshot save saved");
        ok("down");
        up(" --acl");

        byte[] whole = Files.readAllBytes(folder.resolve("saved/nomad.snap"));
        Files.write(folder.resolve("cut.snap"), Arrays.copyOf(whole, whole.length - 20));
        nonet(ExitCode.USAGE, "snapshot restore saved/consul.snap cut.snap");
        assertThat(on("consul-0", "consul kv get -keys shop/")).isEmpty();

        assertThat(ok("snapshot restore saved")).doesNotContain(SECRET, "If this lasts");
        assertThat(on("nomad-server-0", "nomad service list")).doesNotContain("mark");
        assertThat(on("consul-0", "consul kv get shop/db")).contains(SECRET);
        assertThat(on("nomad-server-0", "nomad var get -item password shop/db; nomad job status -short mark"))
                .contains(SECRET, "(stopped)");
        assertThat(on("nomad-client-0", "ls /tmp /var/tmp /var/lib/nomad/alloc"))
                .doesNotContain("started");

        nonet(ExitCode.USAGE, "snapshot restore saved/nomad.snap --start-jobs");
        ok("down");
        up(" --allow 192.0.2.7");
        nonet(ExitCode.USAGE, "snapshot restore saved/consul.snap");
        assertThat(on("consul-0", "consul kv get -keys shop/")).isEmpty();
        ok("down");
        up(" --acl --offline");
        ok("snapshot restore saved --start-jobs");
        on("nomad-client-0", "timeout 60 sh -c 'until [ -e /tmp/started ]; do sleep 0.2; done'");
    }

    @Test
    void wordsChooseNodesAndTheirAgentsOnCombinedMachines() throws Exception {
        Files.writeString(folder.resolve("three.yaml"), "layout: three\ndrivers: [raw_exec]\n");
        ok("up --config three.yaml");
        ok("cp three.yaml leader:consul,follower:consul:/root/");
        assertThat(run(2, List.of("exec", "--name", name, "node-0", "node-1,node-2", "--", "ls", "/root/three.yaml"))
                        .lines())
                .filteredOn(line -> line.matches("node-\\d: /root/three.yaml"))
                .hasSize(2);

        ok("kill follower:consul");
        ok("kill follower:consul");
        nonet(ExitCode.FAILED, "kill consul-server");
        List<String> running = on("all", "sv status /etc/service/consul /etc/service/nomad")
                .lines()
                .filter(line -> line.matches("node-\\d: run: .*"))
                .toList();
        assertThat(running)
                .hasSize(4)
                .filteredOn(line -> line.contains("consul"))
                .hasSize(1);

        ok("heal f1 f2 --wait");
        ok("restart consul-server");
        on("leader:consul", "consul kv put works again");
    }

    private void up(String options) throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                consul-servers: 1
                nomad-servers: 1
                nomad-clients: 1
                drivers: [raw_exec]
                """);
        ok("up --config small.yaml" + options);
    }

    private String on(String node, String script) throws Exception {
        return run(ExitCode.OK, List.of("exec", "--name", name, node, "--", "sh", "-ec", script));
    }

    private String ok(String line) throws Exception {
        return nonet(ExitCode.OK, line);
    }

    private String nonet(int exitCode, String line) throws Exception {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.addAll(List.of("--name", name));
        return run(exitCode, words);
    }

    /** Returns all that it printed. */
    private String run(int exitCode, List<String> words) throws Exception {
        TestingCommand command = TestingCommand.start(folder, words.toArray(String[]::new));
        try {
            command.process().waitFor(10, TimeUnit.MINUTES);
        } finally {
            command.end();
        }
        String printed = Files.readString(command.output()) + command.said();
        assertThat(command.exitCode()).as("%s: %s", words, printed).isEqualTo(exitCode);
        return printed;
    }
}
