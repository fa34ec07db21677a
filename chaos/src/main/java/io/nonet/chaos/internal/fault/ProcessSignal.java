package io.nonet.chaos.internal.fault;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.ServiceControl;
import io.nonet.cluster.internal.running.AgentSystems;
import java.util.Optional;

/** Sends the signal through runit, which supervises the node's services. */
final class ProcessSignal extends NodeMechanism<ProcessFault> {
    private final ServiceControl services = machine.services();
    private String processBefore = "";

    ProcessSignal(ProcessFault fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        super(fault, cluster, machines, systems, journal);
    }

    @Override
    void checkApplies() {
        super.checkApplies();
        if (fault.service() == Service.LINK) {
            throw new UnsupportedFaultException(
                    "Faults of the service link are not supported, because network faults depend on it.");
        }
    }

    @Override
    void checkBefore() {
        if (fault.action() == Action.PAUSE) {
            requireNoDiskFault(fault.service());
        }
        requireRunning(fault.service());
        processBefore = fault.action() == Action.RESTART ? services.processId(fault.service()) : "";
    }

    @Override
    void inject() {
        switch (fault.action()) {
            case KILL -> services.killAndKeepDown(fault.service());
            case STOP -> services.stop(fault.service());
            case PAUSE -> services.pause(fault.service());
            case RESTART -> services.restart(fault.service());
        }
    }

    @Override
    void heal() {
        if (fault.action() == Action.PAUSE) {
            services.resume(fault.service());
        } else {
            services.start(fault.service());
        }
    }

    @Override
    String awaitEffect() {
        return switch (fault.action()) {
            case KILL, STOP -> {
                await(
                        "is gone and does not answer",
                        () -> !services.isRunning(fault.service()) && !answers(fault.service()));
                yield "no process, no answer";
            }
            case PAUSE -> {
                await(
                        "is frozen and does not answer",
                        () -> services.isPaused(fault.service()) && !answers(fault.service()));
                yield "the process is frozen, no answer";
            }
            case RESTART -> {
                awaitHealed();
                String now = services.processId(fault.service());
                if (now.equals(processBefore)) {
                    throw new FaultException(target + " is still process " + processBefore);
                }
                yield "process " + processBefore + " was replaced by " + now;
            }
        };
    }

    @Override
    String awaitHealed() {
        Optional<String> blocked = fault.action() == Action.KILL || fault.action() == Action.STOP
                ? blocked(fault.service())
                : Optional.empty();
        if (blocked.isPresent()) {
            return blocked.get();
        }
        await(
                "runs and answers again",
                () -> services.isRunning(fault.service())
                        && !services.isPaused(fault.service())
                        && answers(fault.service()));
        return "it runs and answers";
    }

    @Override
    boolean isLost() {
        if (fault.action() == Action.RESTART
                || (fault.action() == Action.PAUSE && services.isPaused(fault.service()))) {
            // A restart cannot be undone: its old process never comes back.
            return false;
        }
        String status = services.status(fault.service());
        boolean runs = status.startsWith("run:");
        if (!runs && !status.startsWith("down:")) {
            throw new MachineException(
                    fault.node(),
                    "cannot read from its supervisor whether " + fault.service().label() + " is running: " + status);
        }
        return fault.action() == Action.PAUSE || runs;
    }

    @Override
    String state() {
        return services.status(fault.service()) + (answers(fault.service()) ? " and answers" : " and does not answer");
    }
}
