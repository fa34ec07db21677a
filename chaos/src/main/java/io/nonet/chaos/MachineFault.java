package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.chaos.internal.LiveTasks;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.client.internal.OkHttpClients;
import io.nonet.cluster.Service;
import io.nonet.observe.FaultStage;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A machine is powered off, as by a power cut: all its processes end at once, and its open connections go silent. Healing starts it again with the same address, name and
 * files. A {@link ProcessFault} on that machine, such as a paused agent, ends with the power cut.
 */
@JsonTypeName("machine")
public record MachineFault(String node) implements NodeFault {
    /** The container starts in seconds, and its agents take some seconds more. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    public MachineFault {
        requireNonNull(node, "node");
    }

    static Fault draw(SeededRandom random, Topology topology) {
        return new MachineFault(random.oneOf(topology.nodes()).name());
    }

    @Override
    public String kind() {
        return "machine-down";
    }

    @Override
    public String deed() {
        return "all its processes end at once";
    }

    @Override
    public Footprint footprint() {
        return Footprint.breaks(node, Service.values());
    }

    @Override
    public Mechanism mechanism(FaultInjector injector) {
        return new PowerCut(injector);
    }

    private final class PowerCut extends NodeMechanism {
        private final FaultInjector injector;

        PowerCut(FaultInjector injector) {
            super(injector, MachineFault.this, LIMIT);
            this.injector = injector;
        }

        @Override
        void checkBefore() {
            if (!machine.isUp()) {
                throw new FaultException(node + " is already down. " + howToHeal(Service.LINK));
            }
            for (ActiveFault other : faultsOnMachine()) {
                if (!(other.fault() instanceof ProcessFault)) {
                    // Such a fault has changed the machine, which must be up to undo that.
                    throw new FaultException("Cannot inject " + description() + ": it has an active fault, "
                            + other.id() + " " + other.fault().description() + "; heal it first");
                }
            }
        }

        @Override
        void inject() {
            LiveTasks.cutPower(injector.cluster, machine);
            OkHttpClients.closeIdleConnections();
            // Their processes are gone, and a machine starts with all its services.
            for (ActiveFault other : faultsOnMachine()) {
                injector.journal.remove(other.id());
                injector.injection(other).record(FaultStage.HEALED, "ended by the power cut " + id);
            }
        }

        private List<ActiveFault> faultsOnMachine() {
            return injector.active().stream()
                    .filter(other -> other.fault().onMachine().equals(Optional.of(node)))
                    .toList();
        }

        @Override
        void heal() {
            machine.powerOn();
            injector.linkControl.restore(machine.node(), injector.linkFaults());
            // It still has the rules of faults that were healed while it was off.
            TaskTraffic.keepOnly(
                    machine, injector.active().stream().map(ActiveFault::id).toList());
        }

        @Override
        String awaitEffect() {
            await("is down and its agents do not answer", () -> !machine.isUp() && !allAnswer());
            return "the machine is down, no answer";
        }

        @Override
        String awaitHealed() {
            await("is up and its agents answer", () -> machine.isUp() && allAnswer());
            return "the machine is up at " + machine.address() + ", its agents answer";
        }

        @Override
        boolean isLost() {
            return machine.isUp();
        }

        @Override
        String state() {
            return (machine.isUp() ? "up" : "down")
                    + (allAnswer() ? " and its agents answer" : " and not all its agents answer");
        }

        private boolean allAnswer() {
            return Stream.of(Agent.values()).filter(machine.node()::runs).allMatch(agent -> answers(Service.of(agent)));
        }
    }
}
