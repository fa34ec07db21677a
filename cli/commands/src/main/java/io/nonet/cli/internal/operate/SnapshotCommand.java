package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.snapshot.ClusterSnapshots;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "snapshot",
        header = "Save or restore the state of Consul and Nomad.",
        description = "The files are the agents' own snapshots, and Nomad's keystore.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {SnapshotCommand.Save.class, SnapshotCommand.Restore.class},
        footer = {"  ./nonet snapshot save backup", "  ./nonet snapshot restore backup"})
public final class SnapshotCommand extends CliCommand {
    @Override
    public Integer call() {
        throw wrong("expected save or restore after snapshot");
    }

    @Command(
            name = "save",
            header = "Save the state of Consul and Nomad in a folder.",
            description =
                    "Writes consul.snap, nomad.snap and Nomad's keystore. They have all secrets of the cluster, so only you can read"
                            + " them. Vault's data is not saved.",
            footer = {"  ./nonet snapshot save backup", "  consul snapshot inspect backup/consul.snap"})
    static final class Save extends SoleCommand {
        @Parameters(paramLabel = "FOLDER", description = "It is created.")
        private Path folder = Path.of("");

        @Option(names = "--force", description = "Replace the snapshots that the folder has.")
        private boolean force;

        @Override
        protected void checkArguments() {
            if (Files.exists(folder) && !Files.isDirectory(folder)) {
                throw wrong("FOLDER: " + folder + " is a file");
            }
            if (!force
                    && Stream.of(Agent.values())
                            .anyMatch(agent -> Files.exists(ClusterSnapshots.file(folder, agent)))) {
                throw wrong(folder + " has snapshots already; choose another folder, or replace them with --force");
            }
        }

        @Override
        public void call(Operator operator) {
            (force ? operator.forced() : operator).saveSnapshot(folder);
        }
    }

    @Command(
            name = "restore",
            header = "Replace the state of Consul and Nomad by snapshots.",
            description = {
                "Checks the files, restores them, and waits until the cluster is ready. ALL THAT THE SYSTEM HAS STORED SINCE IS LOST.",
                "If another cluster made Nomad's snapshot, its jobs are stopped before any can start here. With ACLs, Nonet's tokens are"
                        + " added to those of the snapshot."
            },
            footer = {
                "  ./nonet snapshot restore backup",
                "  ./nonet snapshot restore production.snap --keystore keystore",
                "  ./nonet snapshot restore backup --name other --start-jobs"
            })
    static final class Restore extends ChangeCommand {
        @Parameters(
                arity = "1..2",
                paramLabel = "PATH",
                description = "A folder from nonet snapshot save; or a snapshot of Consul, of Nomad, or one of each.")
        private List<Path> paths = new ArrayList<>();

        @Option(
                names = "--keystore",
                paramLabel = "FOLDER",
                description =
                        "With files: a copy of the folder keystore of a Nomad server, without which its variables are lost.")
        private @Nullable Path keystore;

        @Option(
                names = "--start-jobs",
                description = "Run the jobs of a snapshot that another cluster made. This cluster must be offline.")
        private boolean startJobs;

        @Override
        public List<String> inputs() {
            return Stream.concat(paths.stream(), Stream.ofNullable(keystore))
                    .map(Path::toString)
                    .toList();
        }

        @Override
        protected void checkArguments() {
            if (paths.stream().anyMatch(Files::isDirectory) && (paths.size() > 1 || keystore != null)) {
                throw wrong("expected either a folder, or files with or without --keystore");
            }
        }

        @Override
        void change(Operator operator) {
            Snapshots.ForeignJobs jobs = startJobs ? Snapshots.ForeignJobs.STARTED : Snapshots.ForeignJobs.STOPPED;
            Path[] files = paths.toArray(Path[]::new);
            if (keystore != null) {
                operator.restoreSnapshotWithKeystore(jobs, keystore, files);
            } else if (startJobs) {
                operator.restoreSnapshot(jobs, files);
            } else {
                operator.restoreSnapshot(files);
            }
        }
    }
}
