package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ServiceControl;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fault of one service on a node, such as a killed Consul agent. The machine and its other services keep running.
 */
@JsonTypeName("process")
public record ProcessFault(String node, Service service, Action action) implements AgentFault {
    public ProcessFault {
        requireNonNull(node, "node");
        requireNonNull(service, "service");
        requireNonNull(action, "action");
    }

    public ProcessFault(NodeSpec node, Service service, Action action) {
        this(node.name(), service, action);
    }

    /** What is done to the process; healing starts or resumes it. */
    public enum Action {
        /** SIGKILL; the service stays down until healed. */
        KILL,
        /** As {@link ServiceControl#stop}, usually SIGTERM; the service stays down until healed. */
        STOP,
        /** SIGSTOP: the process is frozen, and its connections stay open. */
        PAUSE,
        /** A stop and an immediate start; there is nothing to heal. */
        RESTART;

        Fault draw(SeededRandom random, Topology topology) {
            NodeSpec node = random.oneOf(topology.nodes());
            List<Service> agents = Stream.of(Agent.values())
                    .filter(node::runs)
                    .map(Service::of)
                    .toList();
            // A draw among one would change the schedule of each seed.
            Service service = agents.size() == 1 ? agents.get(0) : random.oneOf(agents);
            return new ProcessFault(node.name(), service, this);
        }
    }

    @Override
    public String kind() {
        return action.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String deed() {
        return switch (action) {
            case KILL -> "SIGKILL";
            case STOP -> "graceful stop";
            case PAUSE -> "SIGSTOP";
            case RESTART -> "graceful stop and restart";
        };
    }

    @Override
    public Mechanism mechanism(FaultInjector injector) {
        return new Signal(injector);
    }

    /** Sends the signal through runit, which supervises the node's services. */
    private final class Signal extends NodeMechanism {
        private final ServiceControl services = machine.services();
        private String processBefore = "";

        Signal(FaultInjector injector) {
            super(injector, ProcessFault.this);
        }

        @Override
        void checkApplies() {
            super.checkApplies();
            if (service == Service.LINK) {
                throw new UnsupportedFaultException(
                        "Faults of the service link are not supported, because network faults depend on it.");
            }
        }

        @Override
        void checkBefore() {
            if (action == Action.PAUSE) {
                requireNoDiskFault(service);
            }
            requireRunning(service);
            processBefore = action == Action.RESTART ? services.processId(service) : "";
        }

        @Override
        void inject() {
            switch (action) {
                case KILL -> services.killAndKeepDown(service);
                case STOP -> services.stop(service);
                case PAUSE -> services.pause(service);
                case RESTART -> services.restart(service);
            }
        }

        @Override
        void heal() {
            if (action == Action.PAUSE) {
                services.resume(service);
            } else {
                services.start(service);
            }
        }

        @Override
        String awaitEffect() {
            return switch (action) {
                case KILL, STOP -> {
                    await("is gone and does not answer", () -> !services.isRunning(service) && !answers(service));
                    yield "no process, no answer";
                }
                case PAUSE -> {
                    await("is frozen and does not answer", () -> services.isPaused(service) && !answers(service));
                    yield "the process is frozen, no answer";
                }
                case RESTART -> {
                    awaitHealed();
                    String now = services.processId(service);
                    if (now.equals(processBefore)) {
                        throw new FaultException(target + " is still process " + processBefore);
                    }
                    yield "process " + processBefore + " was replaced by " + now;
                }
            };
        }

        @Override
        String awaitHealed() {
            Optional<String> blocked =
                    action == Action.KILL || action == Action.STOP ? blocked(service) : Optional.empty();
            if (blocked.isPresent()) {
                return blocked.get();
            }
            await(
                    "runs and answers again",
                    () -> services.isRunning(service) && !services.isPaused(service) && answers(service));
            return "it runs and answers";
        }

        @Override
        boolean isLost() {
            if (action == Action.RESTART || (action == Action.PAUSE && services.isPaused(service))) {
                // A restart cannot be undone: its old process never comes back.
                return false;
            }
            String status = services.status(service);
            boolean runs = status.startsWith("run:");
            if (!runs && !status.startsWith("down:")) {
                throw new MachineException(
                        node, "cannot read from its supervisor whether " + service.label() + " is running: " + status);
            }
            return action == Action.PAUSE || runs;
        }

        @Override
        String state() {
            return services.status(service) + (answers(service) ? " and answers" : " and does not answer");
        }
    }
}
