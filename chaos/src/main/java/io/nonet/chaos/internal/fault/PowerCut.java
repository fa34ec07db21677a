package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.internal.LiveTasks;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.client.internal.OkHttpClients;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.observe.FaultStage;
import io.nonet.topology.Agent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The mechanism of {@link MachineFault}, which cuts a machine's power. */
final class PowerCut extends NodeMechanism<MachineFault> {
    /** The container starts in seconds, and its agents take some seconds more. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final LinkControl linkControl;

    PowerCut(
            MachineFault fault,
            Cluster cluster,
            Machines machines,
            AgentSystems systems,
            FaultJournal journal,
            LinkControl linkControl) {
        super(fault, cluster, machines, systems, journal, LIMIT);
        this.linkControl = linkControl;
    }

    @Override
    void checkBefore() {
        if (!machine.isUp()) {
            throw new FaultException(fault.node() + " is already down. " + howToHeal(Service.LINK));
        }
        for (ActiveFault other : faultsOnMachine()) {
            if (!(other.fault() instanceof ProcessFault)) {
                // Such a fault has changed the machine, which must be up to undo that.
                throw new FaultException("Cannot inject " + fault.description() + ": it has an active fault, "
                        + other.id() + " " + other.fault().description() + "; heal it first");
            }
        }
    }

    @Override
    void inject() {
        LiveTasks.cutPower(cluster, machine);
        OkHttpClients.closeIdleConnections();
        // Their processes are gone, and a machine starts with all its services.
        for (ActiveFault other : faultsOnMachine()) {
            journal.remove(other.id());
            FaultRecords.record(cluster.timeline(), other, FaultStage.HEALED, "ended by the power cut " + id);
        }
    }

    private List<ActiveFault> faultsOnMachine() {
        return journal.read().stream()
                .filter(other -> other.fault().onMachine().equals(Optional.of(fault.node())))
                .toList();
    }

    @Override
    void heal() {
        machine.powerOn();
        linkControl.restore(machine.node(), journal.linkFaults());
        // It still has the rules of faults that were healed while it was off.
        TaskTraffic.keepOnly(
                machine, journal.read().stream().map(ActiveFault::id).toList());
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
