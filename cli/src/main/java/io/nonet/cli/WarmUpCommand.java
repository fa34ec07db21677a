package io.nonet.cli;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.launch.Launch;
import io.nonet.cli.internal.use.ClusterStatus;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.TemporaryFolder;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;

/**
 * {@code nonet warm-up}: creates the help of every command and launches a cluster of three nodes, so that the JVM loads the classes
 * that other commands need. When this process ends, the JVM writes them to its class archive, and later commands start faster.
 *
 * <p>Leaves nothing behind and never fails. Without Docker or a machine image the archive has fewer classes.
 */
@Command(
        name = "warm-up",
        hidden = true,
        description = "Runs the other commands, to record their classes for the class archive.")
final class WarmUpCommand extends CliCommand {
    private final Function<CliContext, CommandLine> parserOfAll;

    private static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final Duration LIMIT = Duration.ofSeconds(60);

    WarmUpCommand(Function<CliContext, CommandLine> parserOfAll) {
        this.parserOfAll = parserOfAll;
    }

    @Override
    public Integer call() {
        try {
            CommandLine all = parserOfAll.apply(context);
            all.getSubcommands().values().forEach(command -> command.getUsageMessage(Ansi.OFF));
            all.parseArgs("up", "--keep", "never", "--wait", "1m");
            launch();
        } catch (IOException | RuntimeException | LinkageError e) {
            terminal.say("nonet: warm-up skips a step: " + e);
        }
        return ExitCode.OK;
    }

    private void launch() throws IOException {
        DockerProvisioner engine = context.engine().get();
        Topology topology = Topology.builder()
                .name("nonet-warm-up-" + ProcessHandle.current().pid())
                .consulServers(1)
                .nomadServers(1)
                .nomadClients(1)
                .drivers(Driver.RAW_EXEC)
                .build();
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Terminal quiet = new Terminal(nowhere, nowhere, true, true);
        TemporaryFolder folder = new TemporaryFolder("nonet-warm-up");
        CliContext inFolder =
                new CliContext(quiet, context.clock(), folder.path, context.environment(), context.engine());
        try {
            Launch.onDocker(inFolder, topology, LIFETIME, LIMIT, Keep.NEVER, "nonet warm-up")
                    .run(status -> status.lines(context.clock().instant()));
            ClusterStatus.of(inFolder, topology.name());
        } finally {
            try (folder) {
                inFolder.clusters(engine).destroy(topology.name());
            }
        }
    }
}
