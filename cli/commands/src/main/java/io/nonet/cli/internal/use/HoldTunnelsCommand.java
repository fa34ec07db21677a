package io.nonet.cli.internal.use;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.use.TargetAgents.AgentAddresses;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code nonet hold-ways}: keeps tunnels open to a cluster that has no ports on this host, and writes their local addresses to a
 * {@link TunnelFile}. Ends when that file is removed or replaced, or when the cluster is gone or has expired.
 *
 * <p>Other commands {@linkplain #open start it} in the background if their tunnels must stay open after they have ended.
 */
@Command(name = "hold-ways", hidden = true, description = "Keeps tunnels to a cluster's agents open.")
public final class HoldTunnelsCommand extends ClusterCommand {
    /** How often to check whether the file still exists. */
    private static final long POLL_SECONDS = 1;

    /** How many polls there are between two checks of the SSH sessions. */
    private static final int POLLS_PER_SESSION_CHECK = 10;

    /** Twice the time-out of an SSH connection, plus the start of a JVM on a busy computer. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Starts a program that ignores Ctrl-C and the end of the terminal: ignored signals stay ignored after {@code exec}. */
    private static final List<String> IGNORE_TERMINAL = List.of("sh", "-c", "trap '' INT HUP QUIT; exec \"$@\"", "sh");

    public static final String MAIN_CLASS = "io.nonet.cli.Main";

    @Option(names = "--consul", paramLabel = "NODE", description = "Open a tunnel to the Consul agent of this node.")
    private @Nullable String consul;

    @Option(names = "--nomad", paramLabel = "NODE", description = "Open a tunnel to the Nomad agent of this node.")
    private @Nullable String nomad;

    @Option(names = "--vault", paramLabel = "NODE", description = "Open a tunnel to Vault on this node.")
    private @Nullable String vault;

    @Override
    public Integer call() throws InterruptedException {
        RunningCluster cluster = context.open(name());
        TargetAgents agents = new TargetAgents(
                Optional.ofNullable(consul).map(node -> cluster.machines().of(node)),
                Optional.ofNullable(nomad).map(node -> cluster.machines().of(node)),
                Optional.ofNullable(vault).map(node -> cluster.machines().of(node)));
        TunnelFile file = file(cluster.directory(), agents);
        agents.requireUp();
        TargetAgents.AgentAddresses written = agents.addresses();
        file.write(written.consul(), written.nomad(), written.vault());
        CountDownLatch never = new CountDownLatch(1);
        for (int poll = 1; isOurs(file) && !never.await(POLL_SECONDS, TimeUnit.SECONDS); poll++) {
            if (!context.isOnDigitalOcean(name())) {
                if (isGone(cluster)) {
                    break;
                }
            } else if (poll % POLLS_PER_SESSION_CHECK == 0) {
                context.droplets().requireCurrent(name(), context.clock().instant());
                // Restores lost sessions, on the same local ports unless another program has taken them.
                TargetAgents.AgentAddresses now = agents.addresses();
                if (now.areReachable() && !now.equals(written)) {
                    file.write(now.consul(), now.nomad(), now.vault());
                    written = now;
                }
            }
        }
        return ExitCode.OK;
    }

    /** Looking also leads the tunnels to machines that were replaced. They outlast an engine that is out of reach for a while. */
    private boolean isGone(Cluster cluster) {
        try {
            return context.engine()
                    .get()
                    .find(cluster.name())
                    .flatMap(ProvisionedCluster::lease)
                    .filter(lease -> !lease.hasExpired(context.clock().instant()))
                    .isEmpty();
        } catch (EnvironmentUnusableException e) {
            return false;
        }
    }

    /** Whether the file still describes the tunnels of this process. */
    private static boolean isOurs(TunnelFile file) {
        return file.read()
                .filter(tunnels -> tunnels.process() == ProcessHandle.current().pid())
                .isPresent();
    }

    /** The file for the tunnels to these agents. It is removed with the cluster. */
    private static TunnelFile file(ClusterDirectory directory, TargetAgents agents) {
        String name =
                agents.machines().stream().map(machine -> machine.node().name()).collect(Collectors.joining("+"));
        return new TunnelFile(directory.tunnels().resolve(name + ".json"));
    }

    /**
     * Opens tunnels to these agents, which stay open after this process has ended, or finds those that are open already. Returns the
     * agents' local addresses.
     *
     * @throws io.nonet.cluster.MachineException if a machine is down
     * @throws EnvironmentUnusableException if the tunnels do not open; the message has the output of the background process
     */
    static TargetAgents.AgentAddresses open(
            CliContext context, Cluster cluster, ClusterDirectory directory, TargetAgents agents) {
        agents.requireUp();
        TunnelFile file = file(directory, agents);
        Path folder = directory.tunnels();
        try {
            OwnerOnly.createFolders(folder);
            // If two commands need the same tunnels at the same time, the second uses those of the first.
            try (FileChannel lock = OwnerOnly.openForLock(folder.resolve("lock"))) {
                lock.lock();
                Optional<TunnelFile.Tunnels> known = file.read().filter(TunnelFile.Tunnels::areOpen);
                TunnelFile.Tunnels tunnels =
                        known.isPresent() ? known.get() : start(context, cluster.name(), agents, file);
                return new TargetAgents.AgentAddresses(agents, tunnels.consul(), tunnels.nomad(), tunnels.vault());
            }
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot open tunnels from " + folder + ": " + FileErrors.reason(e),
                    "Check the free disk space and who owns the folder.",
                    e);
        }
    }

    /**
     * Starts {@code nonet hold-ways} in the background; returns once its tunnels are open. The process does not end with this one or with
     * the terminal. Its environment lacks DigitalOcean's token.
     */
    private static TunnelFile.Tunnels start(CliContext context, String cluster, TargetAgents agents, TunnelFile file)
            throws IOException {
        Path log = file.path().resolveSibling(file.path().getFileName() + ".log");
        OwnerOnly.write(log, new byte[0]);
        List<String> command = new ArrayList<>(IGNORE_TERMINAL);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS, "hold-ways", "--name", cluster));
        agents.consul()
                .ifPresent(machine ->
                        command.addAll(List.of("--consul", machine.node().name())));
        agents.nomad()
                .ifPresent(machine ->
                        command.addAll(List.of("--nomad", machine.node().name())));
        agents.vault()
                .ifPresent(machine ->
                        command.addAll(List.of("--vault", machine.node().name())));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(context.workingDirectory().toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().remove(ApiAccess.TOKEN);
        Process process = builder.start();
        try {
            return Waiting.await("tunnels of cluster " + cluster)
                    .atMost(LIMIT)
                    .failFast(() -> !process.isAlive())
                    .until(() -> file.read().filter(tunnels -> tunnels.process() == process.pid()), Optional::isPresent)
                    .orElseThrow();
        } catch (ConditionTimeoutException | TerminalFailureException e) {
            process.destroy();
            throw new EnvironmentUnusableException(
                    "The tunnels to cluster " + cluster + " did not open within " + LIMIT.toSeconds() + " s: "
                            + Files.readString(log).strip(),
                    "See nonet status --name " + cluster + ".",
                    e);
        }
    }

    /** A file that describes open tunnels, for other commands. The process that keeps them open ends when the file is removed. */
    record TunnelFile(Path path) {
        private static final JsonMapper JSON = JsonMapper.builder().build();

        /**
         * Open tunnels.
         *
         * @param process the id of the process that keeps them open
         * @param started when that process started; another process may get the same id later
         */
        record Tunnels(long process, Instant started, Optional<URI> consul, Optional<URI> nomad, Optional<URI> vault) {
            boolean areOpen() {
                return new Owner(Owner.current().host(), process, started.toEpochMilli()).isAlive();
            }
        }

        void write(Optional<URI> consul, Optional<URI> nomad, Optional<URI> vault) {
            Owner self = Owner.current();
            ObjectNode json = JSON.createObjectNode()
                    .put("process", self.process())
                    .put("started", Instant.ofEpochMilli(self.startedMillis()).toString());
            consul.ifPresent(uri -> json.put("consul", uri.toString()));
            nomad.ifPresent(uri -> json.put("nomad", uri.toString()));
            vault.ifPresent(uri -> json.put("vault", uri.toString()));
            try {
                OwnerOnly.replace(path, ".part", json.toString().getBytes(UTF_8));
            } catch (IOException e) {
                throw EnvironmentUnusableException.unwritable("write " + path, e);
            }
        }

        /** Reads the file; empty if it does not exist or has another format. */
        Optional<Tunnels> read() {
            try {
                JsonNode json = JSON.readTree(Files.readString(path));
                Function<String, Optional<URI>> address =
                        name -> json.optional(name).map(JsonNode::asText).map(URI::create);
                return Optional.of(new Tunnels(
                        json.required("process").longValue(),
                        Instant.parse(json.required("started").asText()),
                        address.apply("consul"),
                        address.apply("nomad"),
                        address.apply("vault")));
            } catch (IOException | IllegalArgumentException | DateTimeException e) {
                return Optional.empty();
            }
        }
    }

    /** The agents' local addresses, valid even after this process has ended. */
    static AgentAddresses lastingAddresses(
            TargetAgents agents, CliContext context, Cluster cluster, ClusterDirectory directory) {
        if (!agents.machines().stream().allMatch(Machine::hasLastingPorts)) {
            return HoldTunnelsCommand.open(context, cluster, directory, agents);
        }
        agents.requireUp();
        return agents.addresses();
    }
}
