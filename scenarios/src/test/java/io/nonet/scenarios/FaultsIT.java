package io.nonet.scenarios;

import static io.nonet.observe.Observation.Fault.ENDED_EARLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.ClockFault;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Healed;
import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.internal.fault.Drift;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.client.ApiUnreachableException;
import io.nonet.client.MemberStatus;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.SideContainer;
import io.nonet.junit.NonetTest;
import io.nonet.observe.FaultStage;
import io.nonet.observe.TimedObservation;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.internal.Links;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Faults have their effect and can be healed, and a fault without an effect is reported. */
@NonetTest
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FaultsIT {
    private static final Duration READY_AGAIN = Duration.ofMinutes(2);
    private static final Duration COMMAND = Duration.ofSeconds(10);
    private static final String PROBE = "/usr/local/lib/nonet/probe";
    private static final Partition TWO_NODES = Partition.split(List.of(List.of("consul-1"), List.of("nomad-client-0")));
    private static final NetworkFault CUT = NetworkFault.drop(TWO_NODES);
    private static final Scope TCP = new Scope(Scope.Protocols.TCP, Scope.Services.ALL);
    private static final NetworkFault SLOW =
            NetworkFault.of(TWO_NODES, TCP, new Effect.Latency(Duration.ofMillis(100), Duration.ZERO));

    private final RunningCluster cluster;
    private final Chaos chaos;

    FaultsIT(RunningCluster cluster) {
        this.cluster = cluster;
        this.chaos = Chaos.on(cluster);
    }

    @AfterEach
    void awaitReady() {
        cluster.readiness().check().recover(READY_AGAIN);
    }

    @Test
    void awaitEffectFailsWhenTheFaultIsGone() {
        try (Injection cut = chaos.inject(CUT)) {
            new LinkControl(cluster, cluster.machines()).force(Map.of());

            assertThatThrownBy(cut::awaitEffect)
                    .isInstanceOf(VacuousFaultException.class)
                    .hasMessageContaining("nomad-client-0>consul-1:8300/tcp: answered");
        }
    }

    /**
     * The leader does the same to a server that autopilot has removed. This test runs first, because a suspicion in gossip outlasts
     * the fault of another test, and may then need a join.
     */
    @Test
    @Order(1)
    void aWaitGivesAnAgentTheTimeToRestoreItsNodeInTheCatalog() {
        Awaitility.await("the catalog lacks a node").atMost(READY_AGAIN).untilAsserted(() -> {
            cluster.consul().catalog().deregister("nomad-client-0");
            assertThat(cluster.readiness().check().problems())
                    .singleElement()
                    .asString()
                    .contains("nomad-client-0");
        });

        assertThat(cluster.readiness().check().heal(Duration.ofSeconds(10)))
                .as("the time without any help")
                .isPresent();

        assertThat(cluster.consul().catalog().service("nomad-client"))
                .anyMatch(service -> service.node().equals("nomad-client-0"));
    }

    @Test
    void recordsThatAFaultEndedBeforeItWasHealed() {
        ProcessFault pause = new ProcessFault("nomad-client-1", Service.NOMAD, ProcessFault.Action.PAUSE);
        Runnable resume =
                () -> cluster.machines().of("nomad-client-1").services().resume(Service.NOMAD);

        assertThat(healedAfter(CUT, () -> {})).containsExactly("healed");
        assertThat(healedAfter(CUT, () -> new LinkControl(cluster, cluster.machines()).force(Map.of())))
                .containsExactly(ENDED_EARLY);
        assertThat(healedAfter(pause, resume)).containsExactly(ENDED_EARLY);
    }

    /** How the end of a fault is recorded if something happens while it is active. */
    private List<String> healedAfter(Fault fault, Runnable meanwhile) {
        String id;
        try (Injection injection = chaos.inject(fault)) {
            id = injection.id() + " " + fault.kind();
            injection.awaitEffect();
            meanwhile.run();
        }
        return cluster.timeline().snapshot().fault(id).stream()
                .map(TimedObservation::observation)
                .filter(seen -> seen.stage() == FaultStage.HEALED)
                .map(seen -> seen.detail().orElseThrow())
                .toList();
    }

    @Test
    void awaitHealedFailsWhenTheFaultIsStillThere() {
        LinkControl links = new LinkControl(cluster, cluster.machines());
        try (Injection slow = chaos.inject(SLOW)) {
            slow.heal();
            links.force(Map.of("stays", SLOW.links()));

            assertThatThrownBy(slow::awaitHealed)
                    .isInstanceOf(FaultException.class)
                    .hasMessageContaining("nomad-client-0>consul-1:8300/tcp: answered after");
        } finally {
            links.force(Map.of());
        }
    }

    @Test
    void healingOneFaultLeavesTheOther() {
        try (Injection slow = chaos.inject(SLOW);
                Injection cut = chaos.inject(CUT)) {
            cut.awaitEffect();
            cut.heal();
            cut.heal();

            assertThat(slow.awaitEffect()).contains("latency 100 ms");
            assertThat(new FaultInjector(cluster).injection(cut.id())).isEmpty();
            slow.heal();
            slow.awaitHealed();
        }
        assertThat(chaos.active()).isEmpty();
    }

    @Test
    void anInterruptedTestHealsItsFaults() {
        try (Injection cut = chaos.inject(CUT)) {
            cut.awaitEffect();
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(chaos.active()).isEmpty();
        // This would fail if the links were still cut.
        try (Injection again = chaos.inject(CUT)) {
            again.awaitEffect();
        }
    }

    @Test
    void delaysOnlyTheConnectionsOfOneTestClient() {
        Duration latency = Duration.ofMillis(150);
        Partition edge = Partition.split(List.of(List.of(Link.HOST), List.of("consul-0")));
        ConsulClient slowed = cluster.consul(cluster.topology().node("consul-0"));
        ConsulClient other = cluster.consul(cluster.topology().node("consul-1"));
        slowed.status().leader();
        other.status().leader();
        try (Injection slow = chaos.inject(NetworkFault.of(edge, TCP, new Effect.Latency(latency, Duration.ZERO)))) {
            assertThat(slow.awaitEffect()).startsWith("1 TCP and 0 UDP probes");
            assertThat(time(slowed)).isGreaterThanOrEqualTo(latency.multipliedBy(2));
            assertThat(time(other)).isLessThan(latency.multipliedBy(2));
            slow.heal();
            slow.awaitHealed();
        }
        assertThat(time(slowed)).isLessThan(latency.multipliedBy(2));
    }

    @Test
    void cutsOffATestClientWhileTheClusterKeepsWorking() {
        Partition edge = Partition.split(List.of(List.of(Link.HOST), List.of("nomad-server-0")));
        NomadClient live =
                cluster.nomad(cluster.topology().node("nomad-server-0")).withCallTimeout(Duration.ofSeconds(2));
        live.status().leader();
        for (NetworkFault fault : List.of(NetworkFault.drop(edge), NetworkFault.refuse(edge))) {
            try (Injection cut = chaos.inject(fault)) {
                assertThat(cut.awaitEffect()).startsWith("2 TCP and 0 UDP probes");
                assertThatThrownBy(() -> live.status().leader()).isInstanceOf(ApiUnreachableException.class);
                assertThat(cluster.consul(cluster.topology().node("consul-0"))
                                .agent()
                                .members())
                        .filteredOn(member -> member.status() == MemberStatus.ALIVE)
                        .hasSize(9);
                cut.heal();
                cut.awaitHealed();
            }
            live.status().leader();
        }
    }

    private static Duration time(ConsulClient consul) {
        long start = System.nanoTime();
        consul.status().leader();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @Test
    void onlyNonetsOwnCommandsControlToxiproxy() {
        Machine client = cluster.machines().of("nomad-client-0");
        String own = "curl -fs -m 2 http://127.0.0.1:8474/proxies";
        String byAddress = own.replace("127.0.0.1", client.address());

        assertThat(client.exec(COMMAND, List.of("sh", "-c", Links.AS_CONTROLLER + " " + own))
                        .succeeded())
                .isTrue();
        for (String task : List.of(own, byAddress, "chpst -u nobody " + own, "chpst -u toxiproxy " + own)) {
            assertThat(client.exec(COMMAND, List.of("sh", "-c", task)).succeeded())
                    .as(task)
                    .isFalse();
        }
        // The packet filter takes a container beside the cluster for the host.
        try (SideContainer beside = SideContainer.start(
                cluster,
                cluster.provisioner(),
                cluster.machines(),
                "stranger",
                List.of(),
                List.of("sh", "-c", byAddress + "; echo code $?; exec sleep 60"))) {
            Awaitility.await().atMost(COMMAND).until(() -> beside.log().contains("code"));
            assertThat(beside.log()).isEqualToIgnoringWhitespace("code 28");
        }
    }

    @Test
    void restartsAHangingToxiproxy() {
        try (Injection cut = chaos.inject(CUT)) {
            cut.awaitEffect();
            cluster.machines().of("consul-1").services().pause(Service.LINK);

            cut.heal();

            cut.awaitHealed();
        }
    }

    @Test
    void aMachineKeepsItsAddressAndFiles() {
        Machine machine = cluster.machines().of("consul-2");
        String address = machine.address();
        machine.exec(COMMAND, List.of("cp", "/etc/hostname", "/var/lib/consul/kept"));
        machine.run(COMMAND, "cannot write to /run", List.of("touch", "/run/forgotten"));
        try (Injection down = chaos.inject(new MachineFault("consul-2"))) {
            down.awaitEffect();
            down.heal();
            assertThat(down.awaitHealed()).contains(address);
        }
        cluster.readiness().check().recover(READY_AGAIN);
        assertThat(machine.exec(COMMAND, List.of("ls", "/run")).stdout())
                .contains("lock")
                .doesNotContain("forgotten");
        assertThat(machine.exec(COMMAND, List.of("hostname", "-I")).stdout()).contains(address);
        assertThat(machine.exec(COMMAND, List.of("cat", "/var/lib/consul/kept")).stdout())
                .isEqualTo("consul-2\n");
    }

    /** Toxiproxy opens the connections of a link one after the other, so a slow attempt would delay the next ones. */
    @Test
    void aConnectionToADeadMachineFailsSoon() {
        // An attempt ends after two SYNs, 3 s. Some attempts by gossip may come first.
        Duration limit = Duration.ofSeconds(3).multipliedBy(4);
        String dead = cluster.machines().of("nomad-client-0").address();
        try (Injection down = chaos.inject(new MachineFault("nomad-client-0"))) {
            // Right after the injection: later the kernel itself reports that there is no route.
            ExecResult probe = cluster.machines()
                    .of("nomad-server-0")
                    .exec(
                            limit.plus(COMMAND),
                            List.of(PROBE, Long.toString(limit.toMillis()), "close:" + dead + ":8301"));

            assertThat(probe.stdout()).contains(" closed ");
            down.heal();
            down.awaitHealed();
        }
    }

    /** Otherwise Nomad's client could kill a new process that has the id of one of its old plugins. */
    @Test
    void aRestartedClientUsesOtherProcessIds() {
        Machine machine = cluster.machines().of("nomad-client-2");
        long before = processId(machine);
        try (Injection down = chaos.inject(new MachineFault("nomad-client-2"))) {
            down.awaitEffect();
            down.heal();
            down.awaitHealed();
        }
        cluster.readiness().check().recover(READY_AGAIN);

        long range = Long.parseLong(sh(machine, "cat /proc/sys/kernel/pid_max"));
        assertThat(Math.abs(processId(machine) - before)).isGreaterThan(range / 4);
    }

    @Test
    void healAllFindsFaultsThatNobodyRecorded() {
        cluster.machines().of("consul-0").services().pause(Service.CONSUL);
        cluster.machines().of("nomad-server-0").services().killAndKeepDown(Service.NOMAD);
        cluster.machines().of("consul-1").powerOff();

        Healed healed = chaos.healAll();

        assertThat(healed.faults()).isZero();
        assertThat(healed.leftovers())
                .containsExactlyInAnyOrder(
                        "consul-0/consul was frozen", "nomad-server-0/nomad was down", "consul-1 was off");
    }

    /** Each round gives a command another chance to begin at the very moment of the cut. */
    @Test
    void aPowerCutEndsCommandsThatAreJustBeginning() {
        Machine machine = cluster.machines().of("nomad-client-0");
        for (int round = 0; round < 3; round++) {
            var begun = new AtomicInteger();
            List<CompletableFuture<Void>> callers = Stream.generate(() -> CompletableFuture.runAsync(
                            () -> runUntilRefused(machine, begun), Thread.ofVirtual()::start))
                    .limit(6)
                    .toList();
            Awaitility.await("commands").atMost(COMMAND).until(() -> begun.get() > callers.size());

            machine.cutPower(List.of("true"));

            assertThat(callers).allSatisfy(caller -> assertThat(caller).succeedsWithin(COMMAND));
            assertThat(machine.isUp()).isFalse();
            assertThatThrownBy(() -> machine.exec(COMMAND, List.of("true"))).isInstanceOf(MachineException.class);
            machine.powerOn();
            assertThat(machine.isUp()).isTrue();
        }
    }

    private static void runUntilRefused(Machine machine, AtomicInteger begun) {
        assertThatThrownBy(() -> {
                    while (true) {
                        begun.incrementAndGet();
                        machine.exec(READY_AGAIN, List.of("true"));
                    }
                })
                .isInstanceOf(MachineException.class);
    }

    @Test
    void healAllHealsFaultsOnStoppedMachines() {
        try (Injection frozen = chaos.inject(new ProcessFault("consul-0", Service.CONSUL, Action.PAUSE));
                Injection full = chaos.inject(new DiskFault("consul-1", Service.CONSUL, DiskFault.Failure.FULL))) {
            frozen.awaitEffect();
            full.awaitEffect();
            cluster.machines().of("consul-0").powerOff();
            cluster.machines().of("consul-1").powerOff();

            Healed healed = chaos.healAll();

            assertThat(healed.faults()).isEqualTo(2);
            assertThat(healed.leftovers()).containsExactlyInAnyOrder("consul-0 was off", "consul-1 was off");
        }
    }

    @Test
    void findsFaultsThatWereHealedByHand() {
        try (Injection killed = chaos.inject(new ProcessFault("nomad-server-0", Service.NOMAD, Action.KILL));
                Injection frozen = chaos.inject(new ProcessFault("nomad-client-0", Service.NOMAD, Action.PAUSE));
                Injection full = chaos.inject(new DiskFault("consul-1", Service.CONSUL, DiskFault.Failure.FULL));
                Injection off = chaos.inject(new MachineFault("consul-2"))) {
            for (Injection each : List.of(killed, frozen, full, off)) {
                each.awaitEffect();
            }
            assertThat(new FaultInjector(cluster).drifts(chaos.active()))
                    .hasSize(4)
                    .noneMatch(Drift::lost);

            cluster.machines().of("nomad-server-0").services().start(Service.NOMAD);
            cluster.machines().of("nomad-client-0").services().resume(Service.NOMAD);
            sh(cluster.machines().of("consul-1"), "kill -s KILL -- -$(cat /run/nonet-disk-consul.pid)");
            cluster.machines().of("consul-2").powerOn();

            Awaitility.await("nodes that have lost their faults")
                    .atMost(READY_AGAIN)
                    .untilAsserted(() -> assertThat(new FaultInjector(cluster).drifts(chaos.active()))
                            .hasSize(4)
                            .allMatch(Drift::lost));
        }
    }

    @Test
    void findsUnrecordedLinkFaults() throws IOException {
        try (Injection cut = chaos.inject(
                NetworkFault.of(TWO_NODES, new Scope(Scope.Protocols.UDP, Scope.Services.ALL), new Effect.Drop()))) {
            cut.awaitEffect();
            Files.delete(cluster.directory().faults());

            // Only one of the two nodes drops the datagrams.
            List<String> adrift = new FaultInjector(cluster).adrift();
            assertThat(adrift).hasSize(1).isSubsetOf("consul-1", "nomad-client-0");
            assertThat(chaos.healAll().leftovers())
                    .containsExactly("the links of " + adrift.get(0) + " still had faults");
            assertThat(new FaultInjector(cluster).adrift()).isEmpty();
        }
    }

    @Test
    void findsUnrecordedAgentFaults() throws IOException {
        try (Injection disk = chaos.inject(new DiskFault("consul-0", Service.CONSUL, DiskFault.Failure.FULL));
                Injection files = chaos.inject(new OpenFilesFault("nomad-server-0", Agent.NOMAD));
                Injection starved = chaos.inject(new CpuStarvationFault("nomad-client-0", Agent.CONSUL))) {
            disk.awaitEffect();
            files.awaitEffect();
            starved.awaitEffect();
            Files.delete(cluster.directory().faults());

            // A server may exit when it cannot write, and is then also reported as down.
            assertThat(chaos.healAll().leftovers())
                    .contains(
                            "consul-0/consul had a failing disk",
                            "nomad-server-0/nomad had no file descriptors left",
                            "nomad-client-0/consul had hardly any processor time");
        }
    }

    @Test
    void theEffectOfAnotherFaultProvesNothing() {
        try (Injection cut = chaos.inject(CUT);
                Injection again = chaos.inject(CUT);
                Injection wider = chaos.inject(NetworkFault.drop(Partition.isolate(cluster.topology(), "consul-1")))) {
            assertThat(cut.awaitEffect()).startsWith("no probe of its own: ");
            assertThat(again.awaitEffect()).startsWith("no probe of its own: ");
            assertThat(wider.awaitEffect())
                    .matches(
                            "\\d+ TCP and \\d+ UDP probes: .*; \\d+ probes show it, and other faults that do the same");
        }
    }

    @Test
    void healsTheLinkOfAStoppedMachine() {
        try (Injection cut = chaos.inject(CUT)) {
            cut.awaitEffect();
            try (Injection off = chaos.inject(new MachineFault("consul-1"))) {
                off.awaitEffect();
                cut.heal();

                assertThat(cut.awaitHealed()).contains("0 probes", "these machines are off: consul-1");
            }
        }
    }

    @Test
    void aHealedDockerEngineAnswers() {
        Machine client = cluster.machines().of("nomad-client-0");
        for (Action action : List.of(Action.KILL, Action.PAUSE)) {
            try (Injection injection = chaos.inject(new ProcessFault("nomad-client-0", Service.DOCKERD, action))) {
                assertThat(injection.awaitEffect()).endsWith("no answer");
                injection.heal();
                injection.awaitHealed();
            }
            assertThat(client.exec(COMMAND, List.of("docker", "version")).succeeded())
                    .isTrue();
        }
    }

    @Test
    void aFullDiskAffectsOneServer() {
        try (Injection full = chaos.inject(new DiskFault("consul-1", Service.CONSUL, DiskFault.Failure.FULL))) {
            assertThat(full.awaitEffect()).contains("disk-full");
            full.heal();
            full.awaitHealed();
        }
    }

    @Test
    void restoresTheLimitOfOpenFiles() {
        Machine machine = cluster.machines().of("consul-1");
        String limit = "grep 'open files' /proc/$(cat /etc/service/consul/supervise/pid)/limits";
        String before = sh(machine, limit);
        try (Injection full = chaos.inject(new OpenFilesFault("consul-1", Agent.CONSUL))) {
            assertThat(full.awaitEffect()).contains("no answer to a new connection");
            full.heal();
            full.awaitHealed();
        }
        assertThat(sh(machine, limit)).isEqualTo(before);
    }

    @Test
    void cpuStarvationAlsoSlowsTheRestartedAgent() {
        Machine machine = cluster.machines().of("nomad-server-1");
        try (Injection starved = chaos.inject(new CpuStarvationFault("nomad-server-1", Agent.NOMAD))) {
            assertThat(starved.awaitEffect()).matches("stopped at (4\\d|50) of 50 looks, .*");
            machine.services().kill(Service.NOMAD);
            starved.awaitEffect();
            assertThat(new FaultInjector(cluster).drifts(chaos.active()))
                    .hasSize(1)
                    .noneMatch(Drift::lost);
            starved.heal();
            assertThat(starved.awaitHealed()).startsWith("stopped at 0 of 50 looks");
        }
        assertThat(machine.services().isPaused(Service.NOMAD)).isFalse();
    }

    @Test
    void containersDoNotSupportClockFaults() {
        ClockFault skew = new ClockFault("consul-0", Duration.ofMinutes(1));
        assertThatThrownBy(() -> chaos.inject(skew))
                .isInstanceOf(UnsupportedFaultException.class)
                .hasMessageContaining("clock of its host");
        assertThat(chaos.active()).isEmpty();
    }

    private static long processId(Machine machine) {
        return Long.parseLong(sh(machine, "echo $$"));
    }

    private static String sh(Machine machine, String script) {
        return machine.exec(COMMAND, List.of("sh", "-c", script)).stdout().strip();
    }
}
