package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DriftTest {
    private static final String NODE = "consul-1";
    private static final Fault PAUSE = new ProcessFault(NODE, Service.CONSUL, Action.PAUSE);
    private static final Fault FULL = new DiskFault(NODE, Service.CONSUL, DiskFault.Failure.FULL);
    private static final Fault NO_FILES = new OpenFilesFault(NODE, Agent.CONSUL);
    private static final Fault STARVED = new CpuStarvationFault(NODE, Agent.CONSUL);
    private static final String RUNS = "run: /etc/service/consul: (pid 41) 12s";
    private static final String DOWN = "down: /etc/service/consul: 3s, normally up";

    @TempDir
    private Path folder;

    private TestingCluster testing;
    private TestingMachine machine;

    @BeforeEach
    void findMachine() {
        testing = TestingCluster.in(folder);
        machine = testing.machine(NODE);
    }

    @ParameterizedTest
    @EnumSource(
            value = Action.class,
            names = {"KILL", "STOP"})
    void killAndStopAreLostWhenTheAgentRuns(Action action) {
        Fault fault = new ProcessFault(NODE, Service.CONSUL, action);
        machine.prints("sv status", DOWN);
        assertThat(drift(fault)).isEqualTo(inPlace(fault));

        machine.prints("sv status", RUNS);
        assertThat(drift(fault)).isEqualTo(lost(fault));
    }

    @Test
    void pauseIsLostWhenTheAgentRunsOrIsDown() {
        machine.prints("/stat", "T").prints("sv status", RUNS);
        assertThat(drift(PAUSE)).isEqualTo(inPlace(PAUSE));

        machine.prints("/stat", "S");
        assertThat(drift(PAUSE)).isEqualTo(lost(PAUSE));

        machine.prints("sv status", DOWN);
        assertThat(drift(PAUSE)).isEqualTo(lost(PAUSE));
    }

    @ParameterizedTest
    @EnumSource(
            value = Action.class,
            names = {"KILL", "STOP", "PAUSE"})
    void unknownStatusFromTheSupervisorIsNoAnswer(Action action) {
        machine.prints("sv status", "fail: /etc/service/consul: runsv not running");

        assertThat(drift(new ProcessFault(NODE, Service.CONSUL, action)).unasked())
                .contains("consul-1: cannot read from its supervisor whether consul is running:"
                        + " fail: /etc/service/consul: runsv not running");
    }

    @Test
    void restartIsNeverLost() {
        Fault restart = new ProcessFault(NODE, Service.CONSUL, Action.RESTART);

        assertThat(drift(restart)).isEqualTo(inPlace(restart));
    }

    @Test
    void machineFaultIsLostWhenTheMachineIsUp() {
        Fault off = new MachineFault(NODE);
        assertThat(drift(off)).isEqualTo(lost(off));

        machine.turnOff();
        assertThat(drift(off)).isEqualTo(inPlace(off));
    }

    @ParameterizedTest
    @CsvSource({"fails, false", "TracerPid:\t41, false", "TracerPid:\t0, true", "gone, true"})
    void diskFaultIsLostWhenNothingTracesTheAgent(String seen, boolean lost) {
        machine.prints("TracerPid", seen);

        assertThat(drift(FULL)).isEqualTo(lost ? lost(FULL) : inPlace(FULL));
    }

    @Test
    void noOutputAboutTheDiskIsNoAnswer() {
        assertThat(drift(FULL).unasked())
                .contains(
                        "consul-1: cannot check whether its disk fault is still active: the command exited with code 0 and no output");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1024, true", "gone, true"})
    void openFilesFaultIsLostWhenTheLimitIsNotZero(String limit, boolean lost) {
        machine.prints("prlimit", limit);

        assertThat(drift(NO_FILES)).isEqualTo(lost ? lost(NO_FILES) : inPlace(NO_FILES));
    }

    @Test
    void noOutputAboutTheLimitIsNoAnswer() {
        assertThat(drift(NO_FILES).unasked()).contains("consul-1: cannot read the limit of open files of consul");
    }

    @ParameterizedTest
    @CsvSource({"starved, false", "fed, true"})
    void cpuStarvationIsLostWhenNoProcessStopsTheAgent(String seen, boolean lost) {
        machine.prints("starves", seen);

        assertThat(drift(STARVED)).isEqualTo(lost ? lost(STARVED) : inPlace(STARVED));
    }

    @Test
    void noOutputAboutCpuStarvationIsNoAnswer() {
        assertThat(drift(STARVED).unasked()).contains("consul-1: cannot read whether consul is starved");
    }

    @Test
    void faultsOnAMachineThatIsOffCannotBeChecked() {
        machine.turnOff();

        for (Fault fault : List.of(PAUSE, FULL, NO_FILES, STARVED)) {
            assertThat(drift(fault)).isEqualTo(new Drift(active(fault), NODE, false, Optional.of("consul-1: is off")));
        }
    }

    @Test
    void checksAllFaultsExceptNetworkFaults() {
        machine.prints("/stat", "T");
        testing.machine("consul-2").turnOff();
        Fault cut = NetworkFault.drop(Partition.oneWay(List.of("consul-0"), List.of(NODE)));
        Fault off = new MachineFault("consul-2");

        assertThat(drifts(List.of(off, cut, PAUSE)))
                .containsExactly(new Drift(active(off), "consul-2", false, Optional.empty()), inPlace(PAUSE));
    }

    @Test
    void serviceFaultIsLostWhereAClientGivesAReason() {
        Fault fault = ServiceFault.isolate("db");
        assertThat(drift(fault).lost()).isFalse();

        String client = testing.cluster().topology().nomadClients().get(1).name();
        testing.machine(client).prints("check", "nft refuses the rules");
        assertThat(drift(fault))
                .isEqualTo(
                        new Drift(active(fault), client, true, Optional.empty(), Optional.of("nft refuses the rules")));
    }

    private Drift drift(Fault fault) {
        return drifts(List.of(fault)).get(0);
    }

    private List<Drift> drifts(List<Fault> faults) {
        return new FaultInjector(testing.cluster())
                .drifts(faults.stream().map(DriftTest::active).toList());
    }

    private static Drift inPlace(Fault fault) {
        return new Drift(active(fault), NODE, false, Optional.empty());
    }

    private static Drift lost(Fault fault) {
        return new Drift(active(fault), NODE, true, Optional.empty());
    }

    private static ActiveFault active(Fault fault) {
        return new ActiveFault("f1", fault, Instant.EPOCH, Optional.of("no answer"));
    }
}
