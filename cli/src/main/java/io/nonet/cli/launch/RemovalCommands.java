package io.nonet.cli.launch;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.record.ClusterRuns;
import io.nonet.cluster.ClusterDirectory;
import io.nonet.cluster.ClusterLauncher;
import io.nonet.cluster.Lease;
import io.nonet.cluster.Owner;
import io.nonet.cluster.ProvisionedCluster;
import io.nonet.digitalocean.RunId;
import io.nonet.digitalocean.api.ApiAccess;
import io.nonet.docker.DockerProvisioner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nonet down} and {@code nonet sweep}. */
public final class RemovalCommands {
    private RemovalCommands() {}

    @Command(
            name = "down",
            header = "Remove a cluster.",
            description = {
                "Removes a cluster and everything that belongs to it, even if only parts of it exist:"
                        + " containers, volumes, network, control groups and certificates. It first saves the agents' logs for the cluster's report. Safe to repeat.",
                "On DigitalOcean it removes a run's droplets, VPC, firewall, key and tags, even after an"
                        + " interrupted launch or removal, from any computer that has the token. A cluster that was"
                        + " launched from this folder does not need --on."
            },
            footer = {
                "  ./nonet down",
                "  ./nonet down --name other",
                "  ./nonet down --on digitalocean --run nonet-20300102-030405-1f0c"
            })
    public static final class Down extends ClusterCommand {
        @Mixin
        private final ProviderOption provider = new ProviderOption();

        @Option(
                names = "--run",
                paramLabel = "ID",
                description = "On DigitalOcean: the ID of the run. Default: the run that was launched from this folder,"
                        + " else the only run with the cluster's name.")
        private @Nullable String run;

        @Override
        public Integer call() {
            String name = name();
            provider.requireCloudFor("--run");
            if (provider.isCloud() || context.droplets().run(name).isPresent()) {
                removeFromCloud(name);
                return ExitCode.OK;
            }
            DockerProvisioner provisioner = context.engine().get();
            ClusterLauncher launcher = context.launcher(provisioner);
            Optional<ProvisionedCluster> found = provisioner.find(name);
            ClusterRuns.connect(context, provisioner, name);
            int resources = provisioner.destroy(name);
            ClusterDirectory directory = found.map(launcher::directory)
                    .orElseGet(() -> ClusterDirectory.of(context.workingDirectory(), name));
            directory.delete();
            if (resources == 0) {
                terminal.print("There is no cluster " + name + "; nothing to remove.");
                if (context.environment().containsKey(ApiAccess.TOKEN)) {
                    terminal.say("For a cluster on DigitalOcean that was launched from another folder, add --on"
                            + " digitalocean.");
                }
            } else {
                int machines = found.map(known -> known.machines().size()).orElse(0);
                terminal.print(
                        "Removed cluster " + name + ": " + HumanText.count(machines, "machine") + " (" + resources
                                + " Docker objects) and the certificates in "
                                + directory.path() + ".");
            }
            return ExitCode.OK;
        }

        private void removeFromCloud(String name) {
            if (run == null) {
                ClusterRuns.connect(context, context.droplets(), name);
                new CloudRemoval(context).down(name);
                return;
            }
            RunId id = RunId.parse(run)
                    .orElseThrow(() ->
                            wrong("--run: expected an ID such as nonet-20300102-030405-1f0c, found '" + run + "'"));
            if (isGiven("--name") && !id.cluster().equals(name)) {
                throw wrong("--run, --name: run " + id + " belongs to cluster " + id.cluster() + ", not to " + name
                        + "; nothing was removed");
            }
            if (context.droplets().run(id.cluster()).equals(Optional.of(id))) {
                ClusterRuns.connect(context, context.droplets(), id.cluster());
            }
            new CloudRemoval(context).down(id);
        }
    }

    @Command(
            name = "sweep",
            header = "Remove clusters that nobody uses any more.",
            description = {
                "Removes clusters that have expired, whose launch was interrupted, or whose test run has"
                        + " ended. Removes clusters in use only with --all.",
                "On DigitalOcean it removes runs that have expired, or that are old enough for --older-than,"
                        + " and those that a killed command has left in this folder. It never touches"
                        + " resources that are not Nonet's."
            },
            footer = {
                "  ./nonet sweep --dry-run",
                "  ./nonet sweep",
                "  ./nonet sweep --all    every cluster, in use or not",
                "  ./nonet sweep --images also the unpacked images of jobs",
                "  ./nonet sweep --on digitalocean --older-than 4h --dry-run"
            })
    public static final class Sweep extends CliCommand {
        @Option(names = "--name", paramLabel = "NAME", description = "Check only this cluster. Default: all.")
        private @Nullable String name;

        @Option(names = "--dry-run", description = "Only print what would be removed.")
        private boolean dryRun;

        @Option(names = "--all", description = "Remove clusters in use, too.")
        private boolean all;

        @Option(
                names = "--images",
                description = "Also empty the store of unpacked images, except for those that a cluster uses.")
        private boolean images;

        @Mixin
        private final ProviderOption provider = new ProviderOption();

        @Option(
                names = "--older-than",
                paramLabel = "TIME",
                description = "On DigitalOcean: remove runs that were launched at least this long ago, expired or not.")
        private @Nullable Duration olderThan;

        @Override
        public Integer call() {
            provider.requireCloudFor("--older-than");
            if (all && olderThan != null) {
                throw wrong("--all, --older-than: expected one of them; --all removes runs of any age");
            }
            if (provider.isCloud()) {
                if (images) {
                    throw wrong("--images: expected without --on digitalocean; the images are stored on this computer");
                }
                Optional<Duration> age = all ? Optional.of(Duration.ZERO) : Optional.ofNullable(olderThan);
                new CloudRemoval(context).sweep(age, Optional.ofNullable(name), dryRun);
                return ExitCode.OK;
            }
            context.warnOfAbandonedDroplets();
            DockerProvisioner provisioner = context.engine().get();
            ClusterLauncher launcher = context.launcher(provisioner);
            int swept = 0;
            for (ProvisionedCluster cluster : provisioner.list()) {
                Optional<String> reason = leftover(cluster, context.clock().instant(), Owner::isAlive)
                        .or(() -> all ? Optional.of("--all was given") : Optional.empty())
                        .filter(any -> name == null || name.equals(cluster.name()));
                if (reason.isPresent()) {
                    terminal.print(
                            (dryRun ? "Would remove " : "Removing ") + cluster.name() + ": " + reason.get() + ".");
                    if (!dryRun) {
                        launcher.destroy(cluster.name());
                    }
                    swept++;
                }
            }
            if (images) {
                List<String> lines = StoredImages.sweep(dryRun);
                lines.forEach(terminal::print);
                swept += lines.size();
            }
            if (swept == 0) {
                terminal.say("There is nothing to sweep.");
            }
            return ExitCode.OK;
        }

        /** Why a cluster is a leftover that nobody uses; empty if somebody may use it. */
        static Optional<String> leftover(ProvisionedCluster cluster, Instant now, Predicate<Owner> alive) {
            if (cluster.lease().isEmpty()) {
                return cluster.complete()
                        ? Optional.empty()
                        : Optional.of("its launch did not finish, and its owner is unknown");
            }
            Lease lease = cluster.lease().get();
            if (lease.hasExpired(now)) {
                return Optional.of("it " + HumanText.expiry(lease.expires(), now));
            }
            if (alive.test(lease.owner())) {
                return Optional.empty();
            }
            String owner = "process " + lease.owner().process();
            if (!cluster.complete()) {
                return Optional.of("its launch did not finish, and " + owner + ", which launched it, has ended");
            }
            return lease.detached() ? Optional.empty() : Optional.of("only " + owner + " used it, which has ended");
        }
    }
}
