package io.nonet.cli.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FullClientDisk;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.SealFault;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.fault.FaultyCluster.FaultCommand;
import io.nonet.cluster.Service;
import io.nonet.cluster.ServiceControl;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that affect one service of a node, such as {@code nonet kill} and {@code nonet pause}. */
public final class ServiceCommands {
    private static final String NODE =
            "A node's name, leader:consul, leader:nomad, or datacenter:NAME for each of its nodes.";
    private static final String USUAL = " Default: consul for leader:consul and where Nomad does not run, else nomad.";
    private static final String CAN_PAUSE = "consul, nomad, vault or dockerd";
    private static final String OR_MACHINE = "consul, nomad, vault, dockerd, or machine for the whole node." + USUAL;

    private ServiceCommands() {}

    /** A command that breaks something on one node. */
    private abstract static class NodeFaultCommand extends FaultCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = NODE)
        private String node = "";

        @Override
        final List<Fault> faults(FaultyCluster cluster) {
            return cluster.nodes(node).stream().map(this::fault).toList();
        }

        abstract Fault fault(NodeSpec target);
    }

    @Command(
            name = "kill",
            header = "Kill an agent (SIGKILL), or a whole machine; it stays down until healed.",
            description = "Kills one service of a node; the machine and its other services keep running. SERVICE"
                    + " machine cuts the power of the whole node.",
            footer = {
                "  ./nonet kill leader:nomad",
                "  ./nonet kill nomad-client-0 dockerd --for 20s",
                "  ./nonet kill consul-1 machine"
            })
    public static final class Kill extends NodeFaultCommand {
        @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE", description = OR_MACHINE)
        private @Nullable String service;

        @Override
        Fault fault(NodeSpec target) {
            return kill(target, service);
        }
    }

    @Command(
            name = "restart",
            header = "Restart an agent gracefully, or a machine.",
            description =
                    "Stops a service of a node gracefully (SIGTERM) and starts it again. SERVICE machine cuts the"
                            + " power of the whole node and starts it again. Refuses if the other servers have no quorum meanwhile.",
            footer = {
                "  ./nonet restart nomad-server-1",
                "  ./nonet restart nomad-client-0 dockerd",
                "  ./nonet restart nomad-client-0 machine"
            })
    public static final class Restart extends ClusterCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = NODE)
        private String node = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE", description = OR_MACHINE)
        private @Nullable String service;

        @Mixin
        private Force force = new Force();

        @Mixin
        private NoRepair noRepair = new NoRepair();

        @Override
        public Integer call() {
            FaultyCluster cluster = FaultyCluster.find(context, name(), noRepair);
            Topology topology = cluster.cluster().topology();
            List<NodeSpec> targets = cluster.nodes(node);
            targets.forEach(
                    target -> serviceOrMachine(target, service, Action.RESTART).check(topology));
            for (NodeSpec target : targets) {
                Fault restart = serviceOrMachine(target, service, Action.RESTART);
                List<Service> services = restart instanceof ProcessFault process
                        ? List.of(process.service())
                        : List.of(Service.values());
                force.run(cluster.cluster(), () -> cluster.cluster()
                        .operations()
                        .restarting(topology.node(target.name()), services, () -> cluster.injectRestart(restart)));
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "pause",
            header = "Freeze an agent (SIGSTOP) until it is resumed or healed.",
            description =
                    "Freezes a service of a node. It does nothing and does not answer, but its connections stay open.",
            footer = {
                "  ./nonet pause leader:consul consul --for 10s",
                "  ./nonet pause nomad-client-0; ./nonet resume nomad-client-0"
            })
    public static final class Pause extends NodeFaultCommand {
        @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE", description = CAN_PAUSE + "." + USUAL)
        private @Nullable String service;

        @Override
        Fault fault(NodeSpec target) {
            return pause(target, service);
        }
    }

    @Command(
            name = "resume",
            header = "Resume a paused agent.",
            description = "Ends every pause of a node's service, and verifies that it answers again.",
            footer = {"  ./nonet resume nomad-client-0"})
    public static final class Resume extends ClusterCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = NODE)
        private String node = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE", description = CAN_PAUSE + "." + USUAL)
        private @Nullable String service;

        @Override
        public Integer call() {
            FaultyCluster cluster = FaultyCluster.find(context, name());
            cluster.nodes(node).forEach(target -> resume(cluster, target));
            return ExitCode.OK;
        }

        private void resume(FaultyCluster cluster, NodeSpec target) {
            ProcessFault pause = pause(target, service);
            String label = pause.service().label();
            List<String> own = Service.of(cluster.cluster().topology(), cluster.node(target.name())).stream()
                    .filter(one -> one != Service.LINK)
                    .map(Service::label)
                    .toList();
            if (!own.contains(label)) {
                throw new TopologyException("service of " + target.name(), String.join(", ", own), label);
            }
            List<ActiveFault> active = cluster.chaos().active();
            List<ActiveFault> pauses =
                    active.stream().filter(fault -> fault.fault().equals(pause)).toList();
            Optional<ActiveFault> starvation = active.stream()
                    .filter(fault -> fault.fault() instanceof CpuStarvationFault starved
                            && starved.targets().equals(pause.targets()))
                    .findFirst();
            ServiceControl services = cluster.cluster().machine(target).services();
            if (!pauses.isEmpty()) {
                pauses.forEach(fault -> cluster.chaos().injection(fault.id()).ifPresent(cluster::heal));
            } else if (starvation.isPresent()) {
                terminal.say(target.name() + "/" + label + " is not paused, but starved; heal "
                        + starvation.get().id() + ".");
            } else if (services.isPaused(pause.service())) {
                // Somebody paused it by hand, or a test did whose record of faults is gone.
                services.resume(pause.service());
                terminal.print(target.name() + "/" + label + ": resumed; it was paused, but not by a known fault");
            } else {
                terminal.say(target.name() + "/" + label + " is not paused; nothing to resume.");
            }
        }
    }

    @Command(
            name = "disk",
            header = "Make the disk of a server or a client full, or make a server's hang.",
            description = {
                "The agent's writes to its database fail or hang until healed. Everything else on the machine"
                        + " keeps working.",
                "Affected are the calls that write databases: pwrite64, ftruncate and fallocate, with --stall"
                        + " also fsync and fdatasync. Reads, logs, snapshots (plain writes) and other processes are not"
                        + " affected. A call that hangs continues by itself after 1000 s. Only servers write to a"
                        + " database all the time.",
                "On a client, --full fills the disk of its allocations. That needs nonet up --client-disks."
            },
            footer = {"  ./nonet disk leader:consul --full", "  ./nonet disk nomad-server-1 --stall --for 20s"})
    public static final class Disk extends NodeFaultCommand {
        private static final String AGENTS = "consul, nomad or allocations";

        @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE", description = AGENTS + "." + USUAL)
        private @Nullable String service;

        @ArgGroup(multiplicity = "1")
        private How how = new How();

        static final class How {
            @Option(names = "--full", description = "Writes fail with ENOSPC.")
            private boolean full;

            @Option(names = "--stall", description = "Writes and syncs hang.")
            private boolean stall;
        }

        @Override
        Fault fault(NodeSpec target) {
            // --full=false does not mean --stall.
            if (how.full == how.stall) {
                throw wrong("expected one of --full and --stall");
            }
            boolean isOnlyClient = target.roles().equals(List.of(Role.NOMAD_CLIENT));
            if (how.full && ("allocations".equals(service) || (service == null && isOnlyClient))) {
                return new FullClientDisk(target.name());
            }
            return new DiskFault(
                    target.name(),
                    service(target, service, AGENTS),
                    how.full ? DiskFault.Failure.FULL : DiskFault.Failure.STALL);
        }
    }

    @Command(
            name = "starve",
            header = "Leave an agent hardly any processor time, or no file descriptors.",
            description = {
                "With --cpu the agent runs for 10 ms in every 250 ms, as on a host that is far too busy.",
                "With --files it has no file descriptors left: it accepts no new connections and opens no files."
                        + " What is open stays open."
            },
            footer = {"  ./nonet starve leader:nomad --cpu --for 30s", "  ./nonet starve nomad-client-0 consul --files"
            })
    public static final class Starve extends NodeFaultCommand {
        @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE", description = "consul or nomad." + USUAL)
        private @Nullable Agent agent;

        @ArgGroup(multiplicity = "1")
        private Resource resource = new Resource();

        static final class Resource {
            @Option(names = "--cpu", description = "Take away its processor time.")
            private boolean cpu;

            @Option(names = "--files", description = "Take away its file descriptors.")
            private boolean files;
        }

        @Override
        Fault fault(NodeSpec target) {
            if (resource.cpu == resource.files) {
                throw wrong("expected one of --cpu and --files");
            }
            Agent usual = target.role().runsNomad() ? Agent.NOMAD : Agent.CONSUL;
            Agent starved = agent == null ? usual : agent;
            return resource.files
                    ? new OpenFilesFault(target.name(), starved)
                    : new CpuStarvationFault(target.name(), starved);
        }
    }

    @Command(
            name = "seal",
            header = "Seal Vault until it is healed.",
            description =
                    "Vault keeps running, but gives no token and no secret. New tasks feel that at once, running ones only after minutes.",
            footer = {"  ./nonet seal --for 60s"})
    public static final class Seal extends FaultCommand {
        @Override
        List<Fault> faults(FaultyCluster cluster) {
            return List.of(
                    new SealFault(cluster.cluster().vault().machine().node().name()));
        }
    }

    public static Fault kill(NodeSpec target, @Nullable String service) {
        return serviceOrMachine(target, service, Action.KILL);
    }

    public static ProcessFault pause(NodeSpec target, @Nullable String service) {
        return new ProcessFault(target.name(), service(target, service, CAN_PAUSE), Action.PAUSE);
    }

    /** The fault that kills or restarts a service of a node, or the whole machine if the word is {@code machine}. */
    private static Fault serviceOrMachine(NodeSpec target, @Nullable String word, Action action) {
        if ("machine".equals(word)) {
            return new MachineFault(target.name());
        }
        return new ProcessFault(
                target.name(), service(target, word, "consul, nomad, vault, dockerd or machine"), action);
    }

    /**
     * The service that the user means. Without a word it is Nomad where that runs, else Consul.
     *
     * @param expected the words that the command accepts, for the message
     * @throws TopologyException if there is no such service
     */
    static Service service(NodeSpec node, @Nullable String word, String expected) {
        if (word == null) {
            return node.role().runsNomad() ? Service.NOMAD : Service.CONSUL;
        }
        return Arrays.stream(Service.values())
                .filter(service -> service.label().equals(word))
                .findFirst()
                .orElseThrow(() -> new TopologyException("service", expected, word));
    }
}
