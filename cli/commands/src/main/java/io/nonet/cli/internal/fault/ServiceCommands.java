package io.nonet.cli.internal.fault;

import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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

    private static String[] array(List<String> words) {
        return words.toArray(String[]::new);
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
        protected void inject(Operator operator) {
            operator.kill(array(words));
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
    public static final class Restart extends OperatorCommand {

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

        private final List<Injection> injected = new CopyOnWriteArrayList<>();

        @Override
        protected RunningCluster connect() {
            return noRepair.applyTo(super.connect());
        }

        @Override
        public void call(Operator operator) {
            force.applyTo(operator).restart(array(words));
        }

        @Override
        protected void injected(Injections faults) {
            injected.addAll(faults.each());
        }

        @Override
        protected void interrupted(InterruptHandler handler, RunningCluster cluster) {
            handler.awaitStep();
            FaultCommand.healAtInterrupt(injected, cluster, terminal::say);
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
        protected void inject(Operator operator) {
            operator.pause(array(words));
        }
    }

    @Command(
            name = "resume",
            header = "Resume a paused agent.",
            description = "Ends every pause of a node's service, and verifies that it answers again.",
            footer = {"  ./nonet resume nomad-client-0"})
    public static final class Resume extends OperatorCommand {

        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {NodeWords.HELP, "SERVICE: " + CAN_PAUSE + "." + USUAL})
        private List<String> words = List.of();

        @Override
        public void call(Operator operator) {
            operator.resume(array(words));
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
        protected void inject(Operator operator) {
            // --full=false does not mean --stall.
            if (how.full == how.stall) {
                throw wrong("expected one of --full and --stall");
            } else if (how.full) {
                operator.fillDisk(array(words));
            } else {
                operator.stallDisk(array(words));
            }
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
        protected void inject(Operator operator) {
            if (resource.cpu == resource.files) {
                throw wrong("expected one of --cpu and --files");
            } else if (resource.cpu) {
                operator.starveCpu(array(words));
            } else {
                operator.starveFiles(array(words));
            }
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
        protected void inject(Operator operator) {
            operator.seal();
        }
    }
}
