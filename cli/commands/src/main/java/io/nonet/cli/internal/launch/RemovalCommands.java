package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cli.internal.record.ClusterRuns;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner.Leftover;
import io.nonet.digitalocean.internal.RunId;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
                        + " containers, volumes, network and certificates. It first saves the agents' logs for the cluster's report. Safe to repeat.",
                "A cluster that nonet up launched in another project's folder stays, as long as that folder exists.",
                "On DigitalOcean it removes a run's droplets, VPC, firewall, key and tags, even after an"
                        + " interrupted launch or removal. A cluster that was launched from this folder does not need --on."
                        + " Any other needs --run, which works from any host that has the token."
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
                description =
                        "On DigitalOcean: the ID of the run. Default: the run that was launched from this folder.")
        private @Nullable String run;

        private volatile Stage stage = Stage.SAVING;

        private enum Stage {
            SAVING,
            REMOVING,
            REMOVED
        }

        @Override
        public Integer call() {
            String name = name();
            provider.requireCloudFor("--run");
            if (provider.isCloud() || context.droplets().run(name).isPresent()) {
                removeFromCloud(name);
                return ExitCode.OK;
            }
            DockerProvisioner provisioner = context.engine().get();
            Project project = new Project(context.workingDirectory());
            Optional<ProvisionedCluster> found =
                    isGiven("--name") ? project.findToRemove(provisioner, name) : project.find(provisioner, name);
            found.ifPresent(this::remove);
            Optional<ProvisionedCluster> other = provisioner.find(name);
            if (found.isEmpty() && other.isPresent()) {
                terminal.print("This folder has no cluster " + name + "; nothing to remove.");
            } else if (found.isEmpty()) {
                ClusterDirectory.of(context.workingDirectory(), name).delete();
                terminal.print("There is no cluster " + name + "; nothing to remove.");
                if (context.environment().containsKey(ApiAccess.TOKEN)) {
                    terminal.say("For a cluster on DigitalOcean that was launched from another folder, add --on"
                            + " digitalocean --run ID.");
                }
            }
            other.ifPresent(cluster -> terminal.say(Project.ownerOf(cluster) + " It stays."));
            return ExitCode.OK;
        }

        private void remove(ProvisionedCluster cluster) {
            try (InterruptHandler handler = new InterruptHandler(signal -> interrupted(signal, cluster.name()))) {
                ClusterRuns.connect(context, context.engine().get(), cluster.name());
                handler.step(() -> {
                    stage = Stage.REMOVING;
                    destroy(cluster);
                    stage = Stage.REMOVED;
                    return cluster;
                });
            }
        }

        /** A removal that has begun is finished: the data is gone with the first machine. */
        private void interrupted(InterruptHandler signal, String name) {
            if (stage == Stage.REMOVING) {
                terminal.say("nonet: interrupted; finishing the removal of cluster " + name + " ...");
            }
            signal.awaitStep();
            if (stage == Stage.SAVING) {
                terminal.say("nonet: interrupted; nothing was removed");
            } else if (stage == Stage.REMOVING) {
                terminal.say("nonet: some of it is left; run ./nonet down" + NameOption.of(name) + " again");
            }
        }

        private void destroy(ProvisionedCluster cluster) {
            DockerProvisioner provisioner = context.engine().get();
            ClusterDirectory directory = context.clusters(provisioner).directory(cluster);
            int resources = provisioner.destroy(cluster.name());
            directory.delete();
            terminal.print("Removed cluster " + cluster.name() + ": "
                    + MessageText.count(cluster.machines().size(), "machine") + " (" + resources
                    + " Docker objects) and the certificates in " + directory.path() + ".");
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
                "Removes what killed commands and tests have left, and this project's clusters whose launch was interrupted,"
                        + " or whose test run has ended. A cluster of nonet up stays, even if it has expired. So do stopped clusters, and those of other projects.",
                "On DigitalOcean it removes the runs that have expired, whoever launched them, and those that a killed command"
                        + " has left in this folder. Even with --all or --older-than, it only names other folders' runs that have"
                        + " not expired. It never touches resources that are not Nonet's."
            },
            footer = {
                "  ./nonet sweep --dry-run",
                "  ./nonet sweep",
                "  ./nonet sweep --all     every cluster of this project, even if it is in use or stopped",
                "  ./nonet sweep --images  the unpacked images of jobs, and no cluster",
                "  ./nonet sweep --on digitalocean --older-than 4h --dry-run"
            })
    public static final class Sweep extends CliCommand {
        @Option(names = "--name", paramLabel = "NAME", description = "Check only this cluster. Default: all.")
        private @Nullable String name;

        @Option(names = "--dry-run", description = "Only print what would be removed.")
        private boolean dryRun;

        @Option(
                names = "--all",
                description =
                        "Remove this project's clusters even if they are in use or stopped; with --name, also another project's in Docker.")
        private boolean all;

        @Option(
                names = "--images",
                description =
                        "Remove no cluster, but empty the store of unpacked images, except for those that a cluster uses, stopped or not.")
        private boolean images;

        @Mixin
        private final ProviderOption provider = new ProviderOption();

        @Option(
                names = "--older-than",
                paramLabel = "TIME",
                description =
                        "On DigitalOcean: remove this folder's runs that were launched at least this long ago, expired or not.")
        private @Nullable Duration olderThan;

        @Override
        public Integer call() {
            provider.requireCloudFor("--older-than");
            if (all && olderThan != null) {
                throw wrong("--all, --older-than: expected one of them; --all removes runs of any age");
            }
            if (provider.isCloud()) {
                if (images) {
                    throw wrong("--images: expected without --on digitalocean; the images are stored on this host");
                }
                Optional<Duration> age = all ? Optional.of(Duration.ZERO) : Optional.ofNullable(olderThan);
                new CloudRemoval(context).sweep(age, Optional.ofNullable(name), dryRun);
                return ExitCode.OK;
            }
            if (images && all) {
                throw wrong("--images, --all: expected one of them; --images removes no cluster");
            }
            List<String> lines = images ? StoredImages.sweep(dryRun) : List.of();
            lines.forEach(terminal::print);
            if (images ? lines.isEmpty() : sweepClusters() == 0) {
                terminal.say("There is nothing to sweep.");
            }
            return ExitCode.OK;
        }

        private int sweepClusters() {
            DockerSweep sweep = new DockerSweep(context.engine().get(), context.workingDirectory(), context.clock());
            List<Leftover> found = sweep.find(Optional.ofNullable(name), all, terminal::say);
            for (Leftover leftover : found) {
                terminal.print((dryRun ? "Would remove " : "Removing ") + leftover.what() + ".");
                if (!dryRun) {
                    leftover.removal().run();
                }
            }
            return found.size();
        }
    }
}
