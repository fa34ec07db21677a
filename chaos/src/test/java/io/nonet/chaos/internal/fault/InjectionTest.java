package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.ServiceFault;
import io.nonet.cluster.Cluster;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InjectionTest {
    private static final Fault POWER_CUT = new MachineFault("consul-0");

    private final TestingFaults faults = new TestingFaults();

    @TempDir
    private Path folder;

    @Test
    void faultThatAnotherProcessHealedHasEndedEarly() {
        Cluster cluster = TestingCluster.in(folder).cluster();
        FaultInjector ofAnotherProcess = faults.on(TestingCluster.in(folder).cluster());

        try (Injection injection = faults.on(cluster).inject(POWER_CUT)) {
            ofAnotherProcess.injection(injection.id()).orElseThrow().heal();
            injection.heal();
        }

        assertThat(healings(cluster)).containsExactly(Observation.Fault.ENDED_EARLY);
        assertThat(cluster.timeline().snapshot().values(Observation.Fault.class))
                .last()
                .satisfies(fault -> {
                    assertThat(fault.endedEarly()).contains(true);
                    assertThat(fault.affected())
                            .contains(Observation.Fault.Affected.ofNode("consul-0", Optional.empty()));
                });
    }

    @Test
    void serviceFaultThatAClientDidNotFollowHasEndedEarlyForThatReason() {
        TestingCluster testing = TestingCluster.in(folder);
        FaultInjector injector = new FaultInjector(testing.cluster());
        injector.journal.write(
                List.of(new ActiveFault("f1", ServiceFault.isolate("db"), Instant.EPOCH, Optional.of("seen"))));
        String client = testing.cluster().topology().nomadClients().get(1).name();
        testing.machine(client).prints("check", "nft refuses the rules");

        injector.injection("f1").orElseThrow().heal();

        assertThat(testing.cluster().timeline().snapshot().values(Observation.Fault.class))
                .singleElement()
                .satisfies(fault -> {
                    assertThat(fault.endedEarly()).contains(true);
                    assertThat(fault.detail().orElseThrow()).contains(client, "nft refuses the rules");
                });
    }

    @Test
    void faultThatThisRunHealedInAnotherWayIsRecordedOnce() {
        Cluster cluster = TestingCluster.in(folder).cluster();
        FaultInjector injector = faults.on(cluster);

        try (Injection injection = injector.inject(POWER_CUT)) {
            injector.injection(injection.id()).orElseThrow().heal();
        }

        assertThat(healings(cluster)).containsExactly("healed");
        assertThat(cluster.timeline().snapshot().values(Observation.Fault.class))
                .extracting(Observation.Fault::endedEarly)
                .containsExactly(Optional.empty(), Optional.of(false));
    }

    @Test
    void leavesAFaultWithItsIdInALaterClusterAlone() {
        FaultInjector injector = faults.on(TestingCluster.in(folder).cluster());
        Injection old = injector.inject(POWER_CUT);
        ActiveFault later = new ActiveFault(old.id(), POWER_CUT, Instant.MAX, Optional.empty());
        injector.journal.write(List.of(later));

        assertThat(old.isActive()).isFalse();
        old.heal();

        assertThat(injector.active()).containsExactly(later);
        assertThat(faults.calls()).containsExactly("inject machine-down");
    }

    private static List<String> healings(Cluster cluster) {
        return cluster.timeline().snapshot().values(Observation.Fault.class).stream()
                .filter(fault -> fault.stage() == FaultStage.HEALED)
                .map(fault -> fault.detail().orElseThrow())
                .toList();
    }
}
