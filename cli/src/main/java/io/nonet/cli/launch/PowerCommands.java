package io.nonet.cli.launch;

import io.nonet.chaos.Chaos;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.fault.FaultyCluster;
import io.nonet.cli.fault.Healer;
import io.nonet.cli.fault.NoRepair;
import io.nonet.cli.use.ClusterStatus;
import io.nonet.cluster.ClusterLauncher;
import io.nonet.cluster.Lease;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Parallel;
import io.nonet.cluster.ProvisionedCluster;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code nonet stop} and {@code nonet start}. */
public final class PowerCommands {
    private PowerCommands() {}

    @Command(
            name = "stop",
            header = "Stop a cluster, and keep its data.",
            description = "Stops the agents of all nodes, then their machines. Jobs, keys and logs stay on disk: nonet"
                    + " start brings them back, nonet down removes them. Safe to repeat.",
            footer = {"  ./nonet stop", "  ./nonet stop --name other"})
    public static final class Stop extends ClusterCommand {
        @Override
        public Integer call() {
            List<Machine> up = context.open(name()).machines().stream()
                    .filter(machine -> machine.isUp() || machine.silence().isPresent())
                    .toList();
            if (!up.isEmpty()) {
                terminal.say("nonet: stopping " + HumanText.count(up.size(), "machine") + " ...");
            }
            Parallel.forEach(up, this::stop);
            terminal.print("Stopped cluster " + name() + ": " + HumanText.count(up.size(), "machine") + ".");
            if (context.isOnDigitalOcean(name())) {
                terminal.say("Its droplets still cost the same, until nonet down.");
            }
            return ExitCode.OK;
        }

        private void stop(Machine machine) {
            try {
                if (machine.node().role().runsNomad()) {
                    machine.services().stop(Service.NOMAD);
                }
                if (machine.node().runs(Agent.CONSUL)) {
                    machine.services().stop(Service.CONSUL);
                }
            } catch (MachineException e) {
                // Such as an agent whose disk hangs.
                terminal.say("nonet: an agent of " + machine.node().name() + " does not end; powering its machine off");
            }
            machine.powerOff();
        }
    }

    @Command(
            name = "start",
            header = "Start a stopped cluster, with its data.",
            description = {
                "Starts a cluster again after nonet stop, or after this computer was off or asleep: starts"
                        + " its machines, heals all faults, and waits until it is ready, for up to 3 minutes, or longer with slower timers.",
                "Expired certificates are renewed for three days. The cluster keeps its ports on this host."
            },
            footer = {"  ./nonet start", "  ./nonet start --name other"})
    public static final class Start extends ClusterCommand {
        @Mixin
        private NoRepair noRepair = new NoRepair();

        private final Healer.Commands commands;

        public Start(Healer.Commands commands) {
            this.commands = commands;
        }

        @Override
        public Integer call() {
            String name = name();
            ClusterLauncher launcher = context.launcherOf(name);
            ProvisionedCluster found = launcher.find(name);
            Instant now = context.clock().instant();
            Optional<Instant> expired =
                    found.lease().filter(lease -> lease.hasExpired(now)).map(Lease::expires);
            if (expired.isPresent()) {
                terminal.say("nonet: the certificates " + HumanText.expiry(expired.get(), now) + "; renewing them");
                launcher.renew(found);
            }
            new Healer(context, name, commands, noRepair, Chaos::startAndHealAll)
                    .run()
                    .ifPresent(FaultyCluster::awaitReady);
            ClusterStatus status = ClusterStatus.of(context, name);
            UpCommand.statusAndNextSteps(status, now, context.isOnDigitalOcean(name))
                    .forEach(terminal::print);
            return status.ready() ? ExitCode.OK : ExitCode.FAILED;
        }
    }
}
