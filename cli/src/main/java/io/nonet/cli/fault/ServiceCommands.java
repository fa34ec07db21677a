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
import io.nonet.cli.command.NodeWords;
import io.nonet.cli.fault.FaultyCluster.FaultCommand;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NamedNode;
import io.nonet.cluster.Parallel;
import io.nonet.cluster.Service;
import io.nonet.cluster.ServiceControl;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that affect one service of a node, such as {@code nonet kill} and {@code nonet pause}. */
public final class ServiceCommands {
    private static final String USUAL =
            " Default: the agent of the role, leader or follower; else nomad where that runs, else consul.";
    private static final String CAN_PAUSE = "consul, nomad, vault or dockerd";
    private static final String OR_MACHINE = "consul, nomad, vault, dockerd, or machine for the whole node." + USUAL;

    private ServiceCommands() {}

    /** The faults for the arguments {@code NODE... [SERVICE]}, each once. */
    private static <F extends Fault> List<F> forEachNode(
            FaultyCluster cluster, List<String> arguments, BiFunction<NamedNode, @Nullable String, F> fault) {
        NodeWords words = NodeWords.of(arguments, cluster.cluster().topology());
        return cluster.cluster().resolve(words.nodes()).stream()
                .map(node -> fault.apply(node, words.service()))
                .distinct()
                .toList();
    }

    @Command(
            name = "kill",
            header = "Kill an agent (SIGKILL), or a whole machine; it stays down until healed.",
            description =
                    "Kills one service of each node, all at the same time; the machine and its other services keep running. SERVICE"
                            + " machine cuts the power of the whole node.",
            footer = {
                "  ./nonet kill leader:nomad",
                "  ./nonet kill consul-1 consul-2",
                "  ./nonet kill nomad-client-0 dockerd --for 20s",
                "  ./nonet kill consul-1 machine"
            })
    public static final class Kill extends FaultCommand {
        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {NodeWords.HELP, "SERVICE: " + OR_MACHINE})
        private List<String> words = List.of();

        @Override
        List<Fault> faults(FaultyCluster cluster) {
            return forEachNode(cluster, words, ServiceCommands::kill);
        }
    }

    @Command(
            name = "restart",
            header = "Restart an agent gracefully, or a machine.",
            description = {
                "Stops a service gracefully and starts it again. The signal is SIGTERM; Nomad gets SIGINT if your files set"
                        + " leave_on_interrupt, and with nonet up --like. SERVICE machine cuts the power of the whole node and starts it again.",
                "Several nodes restart at the same time, even if that costs a quorum meanwhile; only a datacenter with several servers goes"
                        + " node by node. Refuses if the quorum depends on a single one of them."
            },
            footer = {
                "  ./nonet restart nomad-server-1",
                "  ./nonet restart nomad-client",
                "  ./nonet restart nomad-client-0 dockerd",
                "  ./nonet restart nomad-client-0 machine"
            })
    public static final class Restart extends ClusterCommand {

        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {NodeWords.HELP, "SERVICE: " + OR_MACHINE})
        private List<String> words = List.of();

        @Mixin
        private Force force = new Force();

        @Mixin
        private NoRepair noRepair = new NoRepair();

        @Override
        public Integer call() {
            FaultyCluster cluster = FaultyCluster.find(context, name(), noRepair);
            Topology topology = cluster.cluster().topology();
            List<Fault> restarts =
                    forEachNode(cluster, words, (node, service) -> serviceOrMachine(node, service, Action.RESTART));
            restarts.forEach(restart -> restart.check(topology));
            if (isDatacenterOfServers(topology, restarts)) {
                restarts.forEach(restart -> restart(cluster, List.of(restart)));
            } else {
                restart(cluster, restarts);
            }
            return ExitCode.OK;
        }

        /** Whoever names only a datacenter has not asked for the loss of a quorum. */
        private boolean isDatacenterOfServers(Topology topology, List<Fault> restarts) {
            return String.join(",", NodeWords.of(words, topology).nodes()).matches("datacenter:[^,]*")
                    && restarts.stream()
                                    .filter(restart -> !isOnlyClient(topology.node(nodeOf(restart))))
                                    .count()
                            > 1;
        }

        private static String nodeOf(Fault restart) {
            return restart instanceof ProcessFault process ? process.node() : ((MachineFault) restart).node();
        }

        private void restart(FaultyCluster faulty, List<Fault> restarts) {
            Cluster cluster = faulty.cluster();
            Map<NodeSpec, List<Service>> services = new LinkedHashMap<>();
            for (Fault restart : restarts) {
                services.computeIfAbsent(cluster.topology().node(nodeOf(restart)), node -> new ArrayList<>())
                        .addAll(
                                restart instanceof ProcessFault process
                                        ? List.of(process.service())
                                        : List.of(Service.values()));
            }
            force.run(cluster, () -> cluster.operations().restarting(services, () -> faulty.injectRestarts(restarts)));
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
    public static final class Pause extends FaultCommand {
        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {NodeWords.HELP, "SERVICE: " + CAN_PAUSE + "." + USUAL})
        private List<String> words = List.of();

        @Override
        List<Fault> faults(FaultyCluster cluster) {
            return forEachNode(cluster, words, ServiceCommands::pause);
        }
    }

    @Command(
            name = "resume",
            header = "Resume a paused agent.",
            description = "Ends every pause of a node's service, and verifies that it answers again.",
            footer = {"  ./nonet resume nomad-client-0"})
    public static final class Resume extends ClusterCommand {

        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {NodeWords.HELP, "SERVICE: " + CAN_PAUSE + "." + USUAL})
        private List<String> words = List.of();

        @Override
        public Integer call() {
            FaultyCluster cluster = FaultyCluster.find(context, name());
            List<ProcessFault> pauses = forEachNode(cluster, words, ServiceCommands::pause);
            pauses.forEach(pause -> requireService(cluster.cluster().topology(), pause));
            List<ActiveFault> active = cluster.chaos().active();
            cluster.healByIds(active.stream()
                    .filter(fault -> pauses.contains(fault.fault()))
                    .map(ActiveFault::id)
                    .toList());
            Parallel.forEach(
                    pauses.stream()
                            .filter(pause -> active.stream()
                                    .noneMatch(fault -> fault.fault().equals(pause)))
                            .toList(),
                    pause -> resumeWithoutFault(cluster, pause));
            for (ActiveFault left : cluster.chaos().active()) {
                if (left.fault() instanceof ProcessFault other && other.action() == Action.PAUSE) {
                    terminal.say("Still paused: " + other.targets().get(0) + ". Resume it by its name, or heal "
                            + left.id() + ".");
                }
            }
            return ExitCode.OK;
        }

        private static void requireService(Topology topology, ProcessFault pause) {
            String label = pause.service().label();
            List<String> own = Service.of(topology, topology.node(pause.node())).stream()
                    .filter(one -> one != Service.LINK)
                    .map(Service::label)
                    .toList();
            if (!own.contains(label)) {
                throw new TopologyException("service of " + pause.node(), String.join(", ", own), label);
            }
        }

        private void resumeWithoutFault(FaultyCluster cluster, ProcessFault pause) {
            String target = pause.targets().get(0);
            Optional<ActiveFault> starvation = cluster.chaos().active().stream()
                    .filter(fault -> fault.fault() instanceof CpuStarvationFault starved
                            && starved.targets().equals(pause.targets()))
                    .findFirst();
            ServiceControl services = cluster.cluster().machine(pause.node()).services();
            if (starvation.isPresent()) {
                terminal.say(target + " is not paused, but starved; heal "
                        + starvation.get().id() + ".");
            } else if (services.isPaused(pause.service())) {
                // Somebody paused it by hand, or a test did whose record of faults is gone.
                services.resume(pause.service());
                terminal.print(target + ": resumed; it was paused, but not by a known fault");
            } else {
                terminal.say(target + " is not paused; nothing to resume.");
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
    public static final class Disk extends FaultCommand {
        private static final String AGENTS = "consul, nomad or allocations";

        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {NodeWords.HELP, "SERVICE: " + AGENTS + "." + USUAL})
        private List<String> words = List.of();

        @ArgGroup(multiplicity = "1")
        private How how = new How();

        static final class How {
            @Option(names = "--full", description = "Writes fail with ENOSPC.")
            private boolean full;

            @Option(names = "--stall", description = "Writes and syncs hang.")
            private boolean stall;
        }

        @Override
        List<Fault> faults(FaultyCluster cluster) {
            return forEachNode(cluster, words, this::fault);
        }

        Fault fault(NamedNode target, @Nullable String service) {
            // --full=false does not mean --stall.
            if (how.full == how.stall) {
                throw wrong("expected one of --full and --stall");
            }
            boolean isClient = isOnlyClient(target.node()) || target.role().equals(Optional.of(Role.NOMAD_CLIENT));
            if (how.full && ("allocations".equals(service) || (service == null && isClient))) {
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
    public static final class Starve extends FaultCommand {
        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {NodeWords.HELP, "SERVICE: consul or nomad." + USUAL})
        private List<String> words = List.of();

        @ArgGroup(multiplicity = "1")
        private Resource resource = new Resource();

        static final class Resource {
            @Option(names = "--cpu", description = "Take away its processor time.")
            private boolean cpu;

            @Option(names = "--files", description = "Take away its file descriptors.")
            private boolean files;
        }

        @Override
        List<Fault> faults(FaultyCluster cluster) {
            return forEachNode(cluster, words, this::fault);
        }

        Fault fault(NamedNode target, @Nullable String service) {
            if (resource.cpu == resource.files) {
                throw wrong("expected one of --cpu and --files");
            }
            Agent starved = service == null
                    ? target.agent()
                    : Arrays.stream(Agent.values())
                            .filter(agent -> agent.label().equalsIgnoreCase(service))
                            .findFirst()
                            .orElseThrow(() -> new TopologyException("service", "consul or nomad", service));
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

    private static boolean isOnlyClient(NodeSpec node) {
        return node.roles().equals(List.of(Role.NOMAD_CLIENT));
    }

    public static Fault kill(NamedNode target, @Nullable String service) {
        return serviceOrMachine(target, service, Action.KILL);
    }

    public static ProcessFault pause(NamedNode target, @Nullable String service) {
        return new ProcessFault(target.name(), service(target, service, CAN_PAUSE), Action.PAUSE);
    }

    /** The fault that kills or restarts a service of a node, or the whole machine if the word is {@code machine}. */
    private static Fault serviceOrMachine(NamedNode target, @Nullable String word, Action action) {
        if ("machine".equals(word)) {
            return new MachineFault(target.name());
        }
        return new ProcessFault(
                target.name(), service(target, word, "consul, nomad, vault, dockerd or machine"), action);
    }

    /**
     * The service that the user means. Without a word it is the node's {@linkplain NamedNode#agent agent}.
     *
     * @param expected the words that the command accepts, for the message
     * @throws TopologyException if there is no such service
     */
    static Service service(NamedNode node, @Nullable String word, String expected) {
        if (word == null) {
            return Service.of(node.agent());
        }
        return Arrays.stream(Service.values())
                .filter(service -> service.label().equals(word))
                .findFirst()
                .orElseThrow(() -> new TopologyException("service", expected, word));
    }
}
