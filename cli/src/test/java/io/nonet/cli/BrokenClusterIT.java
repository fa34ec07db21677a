package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is broken stays broken until the user heals it, and {@code nonet status} names it. On a real cluster of three nodes. */
@SuppressWarnings("NullAway.Init")
class BrokenClusterIT {
    private static final String NAME = "broken-" + UUID.randomUUID().toString().substring(0, 8);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Kills Toxiproxy three times. Each time it calls a server without a pause, until the new process takes the call. */
    private static final String PROBE_DURING_RESTARTS = """
            for time in 1 2 3; do
                old=$(cat /etc/service/link/supervise/pid)
                sv kill /etc/service/link
                while [ -e /proc/$old ]; do :; done
                until /usr/local/lib/nonet/probe 2000 tcp:$0:8300:0 | grep -v refused; do :; done
            done
            """;

    @TempDir
    private static Path folder;

    private final RunningCluster cluster = context(TestingTerminal.plain()).attach(NAME);

    @BeforeAll
    static void launch() throws IOException {
        Files.writeString(folder.resolve("nonet.yaml"), "layout: three\ndrivers: [raw_exec]\n");
        nonet(ExitCode.OK, "up");
    }

    @AfterAll
    static void remove() {
        nonet(ExitCode.OK, "down");
    }

    @BeforeEach
    void heal() {
        nonet(ExitCode.OK, "heal");
        cluster.readiness().check().recover(LIMIT.multipliedBy(3));
    }

    @Test
    void linkFaultsOutliveToxiproxyAndTheMachine() {
        Machine machine = cluster.machines().of("node-2");
        nonet(ExitCode.OK, "partition node-2 / node-0");
        nonet(ExitCode.OK, "partition node-2 / node-1 --mode refuse");

        String probes = machine.run(
                LIMIT.multipliedBy(3),
                "cannot probe",
                List.of(
                        "sh",
                        "-c",
                        PROBE_DURING_RESTARTS,
                        cluster.machines().of("node-0").address()));
        assertThat(probes).contains(" silent ").doesNotContain(" data ");
        await().atMost(LIMIT).until(new FaultInjector(cluster)::adrift, List::isEmpty);

        restartByHand(machine);
        assertThat(new FaultInjector(cluster).adrift()).isEmpty();
        assertThat(status().path("warnings")).isEmpty();

        nonet(ExitCode.OK, "heal --no-repair");
        restartByHand(machine);
        assertThat(new FaultInjector(cluster).adrift()).isEmpty();
    }

    private void restartByHand(Machine machine) {
        machine.powerOff();
        machine.powerOn();
        await().atMost(LIMIT).until(() -> cluster.systems().consul().answers(machine.node()));
    }

    @Test
    void namesAPartitionWithoutAMajorityAndItsLoss() {
        nonet(ExitCode.OK, "partition node-0 / node-1 / node-2");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(status().path("problems"))
                        .filteredOn(problem -> problem.asText().contains("no quorum"))
                        .hasSize(2));

        new LinkControl(cluster, cluster.machines()).force(Map.of());

        JsonNode status = status();
        assertThat(status.path("warnings")).hasSize(1);
        assertThat(status.path("problems").toString()).doesNotContain("no quorum");
    }

    @Test
    void twoRunningServersHaveNoQuorumIfOneHasNoVote() {
        cluster.machines().of("node-2").services().killAndKeepDown(Service.CONSUL);
        await().atMost(LIMIT)
                .until(() -> cluster.quorums()
                                .votes(cluster.systems().consul())
                                .voters()
                                .size()
                        == 2);
        nonet(ExitCode.OK, "kill node-1 machine");
        await().atMost(LIMIT)
                .until(() -> cluster.quorums()
                        .votes(cluster.systems().consul())
                        .lostQuorum()
                        .isPresent());
        cluster.machines().of("node-2").services().start(Service.CONSUL);
        await().atMost(LIMIT)
                .until(() ->
                        cluster.systems().consul().answers(cluster.topology().node("node-2")));

        JsonNode status = status();

        assertThat(status.at("/voters/consul")).map(JsonNode::asText).containsExactly("node-0", "node-1");
        assertThat(status.path("problems"))
                .map(JsonNode::asText)
                .filteredOn(problem -> problem.contains("no quorum"))
                .singleElement()
                .asString()
                .contains("Consul", "node-1", "node-2");
    }

    @Test
    void blamesTheNodeThatIsCutOff() {
        nonet(ExitCode.OK, "partition --isolate node-2");

        assertThat(status().path("problems"))
                .map(JsonNode::asText)
                .noneMatch(problem -> problem.contains("has no leader"))
                .filteredOn(problem -> problem.startsWith("node-2: cut off from ") && problem.contains("(fault f"))
                .hasSize(2);
    }

    @Test
    void envAvoidsFrozenServersAndAPowerCutEndsTheirFault() {
        nonet(ExitCode.OK, "pause node-0,node-1 consul");
        assertThat(nonet(ExitCode.OK, "env").printed())
                .contains(cluster.machines().of("node-2").consul().toString());

        nonet(ExitCode.OK, "kill node-0 machine");
        assertThat(Chaos.on(cluster).active())
                .map(active -> active.fault().description())
                .containsExactly("pause node-1/consul", "machine-down node-0");

        nonet(ExitCode.OK, "heal --wait");
        assertThat(cluster.readiness().check().halted()).isEmpty();
    }

    @Test
    void withoutRepairOnlyFaultsAreHealed() {
        nonet(ExitCode.OK, "kill node-1 consul");
        cluster.machines().of("node-2").services().killAndKeepDown(Service.NOMAD);

        assertThat(nonet(ExitCode.FAILED, "heal --wait --no-repair").said()).contains("node-2/nomad");
        assertThat(cluster.readiness().check().halted()).containsExactly("node-2/nomad is down");

        assertThat(nonet(ExitCode.OK, "heal").said()).contains("node-2/nomad", "--no-repair");
        assertThat(cluster.readiness().check().halted()).isEmpty();
    }

    private static JsonNode status() {
        TestingTerminal terminal = TestingTerminal.plain();
        assertThat(TestingNonet.run(context(terminal), "status", "--json", "--name", NAME))
                .isIn(ExitCode.OK, ExitCode.FAILED);
        try {
            return new JsonMapper().readTree(terminal.printed());
        } catch (IOException e) {
            throw new AssertionError(terminal.said(), e);
        }
    }

    private static TestingTerminal nonet(int exitCode, String command) {
        TestingTerminal terminal = TestingTerminal.plain();
        assertThat(TestingNonet.run(context(terminal), (command + " --name " + NAME).split(" ", -1)))
                .as("%s: %s", command, terminal.said())
                .isEqualTo(exitCode);
        return terminal;
    }

    private static CliContext context(TestingTerminal terminal) {
        return new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), DockerProvisioner::connect);
    }
}
