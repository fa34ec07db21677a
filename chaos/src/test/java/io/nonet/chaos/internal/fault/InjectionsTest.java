package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Injections;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.cluster.Service;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InjectionsTest {
    private static final List<Fault> BOTH = List.of(new MachineFault("consul-0"), new MachineFault("consul-1"));

    private final Set<String> calls = ConcurrentHashMap.newKeySet();
    private CyclicBarrier meeting = new CyclicBarrier(1);
    private String failing = "";
    private FaultInjector injector;

    @BeforeEach
    void launch(@TempDir Path folder) {
        injector = new FaultInjector(
                TestingCluster.in(folder).cluster(),
                _ -> fault -> new MeetingMechanism(fault.targets().get(0)));
    }

    @Test
    void eachStageRunsOnAllNodesAtTheSameTime() {
        meeting = new CyclicBarrier(2);
        Injections injected = injector.injectAll(BOTH);
        assertThat(injected.awaitEffect().values()).containsExactly("prove consul-0", "prove consul-1");
        assertThat(injector.active())
                .hasSize(2)
                .allMatch(active -> active.proof().isPresent());
        injected.heal();
        assertThat(injected.awaitHealed()).hasSize(2);
        assertThat(injector.active()).isEmpty();
    }

    @Test
    void hitsNoneIfOneTargetDoesNotWork() {
        failing = "check consul-1";
        assertThatThrownBy(() -> injector.injectAll(BOTH)).isInstanceOf(FaultException.class);
        assertThat(calls).containsOnly("check consul-0", "check consul-1");
    }

    @Test
    void healsAllIfOneCannotBeInjected() {
        failing = "inject consul-1";
        assertThatThrownBy(() -> injector.injectAll(BOTH)).isInstanceOf(FaultException.class);
        assertThat(calls).contains("heal consul-0", "heal consul-1");
        assertThat(injector.active()).isEmpty();
    }

    @Test
    void keepsOnlyTheFaultThatCannotBeHealed() {
        failing = "heal consul-0";
        assertThatThrownBy(injector.injectAll(BOTH)::heal).isInstanceOf(FaultException.class);
        assertThat(injector.active()).extracting(ActiveFault::fault).containsExactly(BOTH.get(0));
    }

    @Test
    void refusesTwoFaultsOfOneAgent() {
        Fault pause = new ProcessFault("consul-0", Service.CONSUL, ProcessFault.Action.PAUSE);
        assertThatThrownBy(() -> injector.injectAll(List.of(BOTH.get(0), pause)))
                .isInstanceOf(UnsupportedFaultException.class);
        assertThat(calls).isEmpty();
    }

    /** Each call waits for the other parties of the meeting. */
    private final class MeetingMechanism extends Mechanism {
        private final String node;

        MeetingMechanism(String node) {
            this.node = node;
        }

        private String call(String verb) {
            String call = verb + " " + node;
            calls.add(call);
            try {
                meeting.await(10, TimeUnit.SECONDS);
            } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
                throw new AssertionError(call + " ran alone", e);
            }
            if (call.equals(failing)) {
                throw new FaultException(call);
            }
            return call;
        }

        @Override
        void checkApplies() {}

        @Override
        void checkBefore() {
            call("check");
        }

        @Override
        void inject() {
            call("inject");
        }

        @Override
        boolean isLost() {
            return false;
        }

        @Override
        void heal() {
            call("heal");
        }

        @Override
        String awaitEffect() {
            return call("prove");
        }

        @Override
        String awaitHealed() {
            return call("prove healed");
        }
    }
}
