package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.fault.FaultCommand;
import io.nonet.cli.internal.fault.NoRepair;
import io.nonet.cli.internal.fault.OperatorCommand;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cli.internal.use.ClusterStatus;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code nonet stop} and {@code nonet start}. */
public final class PowerCommands {
    private PowerCommands() {}

    @Command(
            name = "stop",
            header = "Stop a cluster and keep its data, or stop an agent until it is healed.",
            description = {
                "Stops the agents of all nodes, then their machines. Jobs, keys and logs stay on disk: nonet"
                        + " start brings them back, nonet down removes them. Safe to repeat.",
                "With NODE it stops only one service of each node, with the signal of nonet restart. That is a fault: the service stays down until"
                        + " nonet heal."
            },
            footer = {
                "  ./nonet stop",
                "  ./nonet stop --name other",
                "  ./nonet stop leader:consul",
                "  ./nonet stop nomad-client-0 consul --for 20s"
            })
    public static final class Stop extends FaultCommand {
        @Parameters(
                arity = "0..*",
                paramLabel = "[" + NodeWords.LABEL + "]",
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {
                    NodeWords.HELP + " Default: the whole cluster.",
                    "SERVICE: consul, nomad, vault or dockerd. Default: as for nonet kill."
                })
        private List<String> words = List.of();

        @Override
        protected void checkArguments() {
            if (words.isEmpty() && isGiven("--for")) {
                throw wrong("--for: expected with NODE; nonet start starts a whole cluster again");
            }
        }

        @Override
        protected RunningCluster connect() {
            return words.isEmpty() ? context.openEvenIfStopped(name()) : super.connect();
        }

        @Override
        protected void inject(Operator operator) {
            if (words.isEmpty()) {
                operator.stopCluster();
            } else {
                operator.stop(words.toArray(String[]::new));
            }
        }

        @Override
        protected int finished(RunningCluster cluster) {
            if (words.isEmpty() && context.isOnDigitalOcean(name())) {
                terminal.say("Its droplets still cost the same, and are removed at their --ttl or by nonet down.");
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "start",
            header = "Start a stopped cluster, with its data.",
            description = {
                "Starts a cluster again after nonet stop, or after this host was off or asleep: starts"
                        + " its machines, heals all faults, and waits until it is ready, for up to 3 minutes, or longer with slower timers.",
                "Expired certificates are renewed for three days. The cluster keeps its ports on this host."
            },
            footer = {"  ./nonet start", "  ./nonet start --name other"})
    public static final class Start extends OperatorCommand {
        @Mixin
        private NoRepair noRepair = new NoRepair();

        @Override
        protected RunningCluster connect() {
            String name = name();
            if (!context.isOnDigitalOcean(name)) {
                // After a reboot of this computer, Docker may not be running.
                context.host().startEngine();
            }
            ExistingClusters clusters = context.clustersOf(name);
            ProvisionedCluster found = clusters.find(name);
            Instant now = context.clock().instant();
            Optional<Instant> expired =
                    found.lease().filter(lease -> lease.hasExpired(now)).map(Lease::expires);
            if (expired.isPresent()) {
                terminal.say("nonet: the certificates " + HumanText.expiry(expired.get(), now) + "; renewing them");
                clusters.renew(found);
            }
            return noRepair.applyTo(context.openToStart(name));
        }

        @Override
        public void call(Operator operator) {
            operator.startCluster();
        }

        @Override
        protected void interrupted(InterruptHandler handler, RunningCluster cluster) {
            super.interrupted(handler, cluster);
            terminal.say("nonet: interrupted; cluster " + cluster.name() + " may be only partly started. ./nonet start"
                    + NameOption.of(cluster.name()) + " finishes that.");
        }

        @Override
        protected int finished(RunningCluster cluster) {
            String name = name();
            Instant now = context.clock().instant();
            ClusterStatus status = ClusterStatus.of(context, name);
            status.withNextSteps(now).forEach(terminal::print);
            return status.ready() ? ExitCode.OK : ExitCode.FAILED;
        }
    }
}
