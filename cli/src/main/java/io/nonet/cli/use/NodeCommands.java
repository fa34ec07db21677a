package io.nonet.cli.use;

import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.Terminal;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Service;
import io.nonet.digitalocean.api.ApiAccess;
import io.nonet.docker.DockerProvisioner;
import io.nonet.topology.internal.Components;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nonet exec} and {@code nonet logs}. */
public final class NodeCommands {
    private NodeCommands() {}

    @Command(
            name = "exec",
            header = "Run a command on a node.",
            customSynopsis = "nonet exec [--name=NAME] NODE -- COMMAND...",
            description = "Runs a command on a node as root. Input, output and exit code are passed through.",
            footer = {
                "  ./nonet exec consul-0 -- sh",
                "  ./nonet exec nomad-client-0 -- docker ps --all",
                "  ./nonet exec consul-1 -- sv status /etc/service/consul"
            })
    public static final class Exec extends ClusterCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "The node's name.")
        private String node = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "COMMAND",
                description =
                        "The command and its arguments. Put -- before it, so that nonet does not take its options.")
        private List<String> command = List.of();

        @Override
        public Integer call() {
            // Fails if there is no such node or its machine is gone.
            Machine machine = context.open(name()).machine(node);
            // A busy droplet seems to be down, but may still run the command.
            if (!context.isOnDigitalOcean(name()) && !machine.isUp()) {
                terminal.say("nonet: " + node + ": its machine is down; see ./nonet status" + nameOption(name()));
                return ExitCode.FAILED;
            }
            return run(onNode(context, name(), node, command, Terminal.isInteractive()));
        }
    }

    @Command(
            name = "logs",
            header = "Show the logs of a node.",
            description = "Shows the logs of one service of a node, or of all. With several services each line starts"
                    + " with the service's name.",
            footer = {
                "  ./nonet logs consul-0",
                "  ./nonet logs nomad-client-0 nomad --follow",
                "  ./nonet logs consul-1 link --lines 20"
            })
    public static final class Logs extends ClusterCommand {
        /** The exit code of a command whose container was killed; it may be up again already. */
        private static final int KILLED = 137;

        @Parameters(index = "0", paramLabel = "NODE", description = "The node's name.")
        private String node = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "SERVICE",
                description =
                        "One of link, consul, nomad, vault, dockerd, dns and plain-api. Default: all that the node runs.")
        private @Nullable String service;

        @Option(
                names = {"-f", "--follow"},
                description = "Keep printing new lines until Ctrl-C.")
        private boolean follow;

        @Option(
                names = "--lines",
                paramLabel = "N",
                description = "Show the last N lines of each log. Default: ${DEFAULT-VALUE}.")
        private int lines = 100;

        @Override
        public Integer call() {
            if (lines < 0) {
                throw wrong("--lines: expected 0 or more, found " + lines);
            }
            Cluster cluster = context.open(name());
            Machine machine = cluster.machine(node);
            List<String> running = Components.services(cluster.topology(), machine.node());
            List<String> wanted = running.stream()
                    .filter(one -> service == null || one.equals(service))
                    .toList();
            if (wanted.isEmpty()) {
                throw wrong("SERVICE: expected one of " + String.join(", ", running) + " on node " + node + ", found '"
                        + service + "'");
            }
            if (follow) {
                // The input stays empty and open until this process ends; then the script ends, too.
                List<String> script = List.of("sh", "-c", follow(wanted, lines));
                int exitCode = run(onNode(context, name(), node, script, false).redirectInput(Redirect.PIPE));
                if (exitCode == KILLED || (exitCode != ExitCode.OK && !machine.isUp())) {
                    terminal.say("nonet: " + node + ": its machine went down, so its logs end here");
                }
                return exitCode;
            }
            for (String one : wanted) {
                String prefix = wanted.size() == 1 ? "" : one + ": ";
                log(machine, one).lines().forEach(line -> terminal.printRaw(prefix + line));
            }
            return ExitCode.OK;
        }

        /** The log of a helper, such as the resolver, can be read only while its machine is up. */
        private String log(Machine machine, String name) {
            List<String> tail = List.of("tail", "-n", Integer.toString(lines), "/var/log/nonet/" + name + "/current");
            return Stream.of(Service.values())
                    .filter(known -> known.label().equals(name))
                    .findFirst()
                    .map(known -> machine.log(known, lines))
                    .orElseGet(() -> machine.isUp()
                            ? machine.exec(Duration.ofSeconds(10), tail).stdout()
                            : "");
        }

        /**
         * The shell script that follows the logs of these services. With several services each line starts with the service's name. The
         * script ends when its input is closed: Docker does that when the caller is gone, but does not end the script.
         */
        static String follow(List<String> services, int lines) {
            String prefix = services.size() == 1 ? "" : " | sed -u \"s/^/%1$s: /\"";
            String one = "tail -n %2$d -F /var/log/nonet/%1$s/current 2>/dev/null" + prefix + " & ";
            return services.stream()
                    .map(service -> String.format(one, service, lines))
                    .collect(Collectors.joining("", "trap 'exit 0' TERM; ", "cat >/dev/null; kill 0"));
        }
    }

    /**
     * A process on this computer, {@code docker} or {@code ssh}, that runs a command on a node, with this process's input and output. Its
     * environment lacks DigitalOcean's token, which it does not need.
     *
     * @param terminal whether the command gets a terminal
     */
    static ProcessBuilder onNode(
            CliContext context, String cluster, String node, List<String> command, boolean terminal) {
        ProcessBuilder program = new ProcessBuilder().inheritIO();
        program.environment().clear();
        program.environment().putAll(context.environment());
        program.environment().remove(ApiAccess.TOKEN);
        if (context.isOnDigitalOcean(cluster)) {
            program.command().addAll(List.of("ssh", terminal ? "-t" : "-T"));
            program.command().addAll(context.droplets().sshArguments(cluster, node, command));
            return program;
        }
        DockerProvisioner engine = context.engine().get();
        program.environment().putAll(engine.dockerVariables());
        String container = engine.containerId(cluster, node);
        program.command().addAll(List.of("docker", "exec", "--interactive", "--tty=" + terminal, container));
        program.command().addAll(command);
        return program;
    }

    /** Runs a process until it ends; returns its exit code. */
    private static int run(ProcessBuilder builder) {
        String program = builder.command().get(0);
        try {
            return builder.start().waitFor();
        } catch (IOException e) {
            String debian = program.equals("ssh") ? "openssh-client" : "docker.io";
            throw new EnvironmentUnusableException(
                    "Cannot run the " + program + " command: " + e.getMessage(),
                    "Install it (Debian: apt-get install " + debian + "), and make sure that it is on PATH.",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for " + program, e);
        }
    }
}
