package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NamedNode;
import io.nonet.cluster.internal.running.NodeResolver;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.observe.Observation.CommandInput;
import io.nonet.operator.internal.NodeWords;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
            customSynopsis = "nonet exec [--name=NAME] NODE... -- COMMAND...",
            description = {
                "Runs a command on a node as root. Input, output and exit code are passed through.",
                "On several nodes it runs at the same time, without a terminal. Each gets the input, each line of output starts with its node's"
                        + " name, and the exit code is the highest. A machine that is down counts as 1."
            },
            footer = {
                "  ./nonet exec consul-0 -- sh",
                "  ./nonet exec nomad-client-0 -- docker ps --all",
                "  ./nonet exec nomad-client -- uptime",
                "  ./nonet exec consul-1 -- sv status /etc/service/consul"
            })
    public static final class Exec extends ClusterCommand {
        @Parameters(
                index = "0",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = NodeWords.HELP)
        private String node = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "COMMAND",
                description =
                        "The command and its arguments. Put -- before it, so that nonet does not take its options.")
        private List<String> command = List.of();

        @Override
        public List<String> inputs() {
            // At a desk each command has a terminal, but few read from it.
            boolean asks = command.get(0).matches("(.*/)?(vi|vim|nano|tee)")
                    || command.getLast().matches("(.*/)?((ba|da)?sh|stdin)|-");
            return asks || Terminal.hasInput() ? List.of(CommandInput.STANDARD_INPUT) : List.of();
        }

        @Override
        public Integer call() {
            RunningCluster cluster = context.open(name());
            List<String> further = furtherNodes(cluster.topology());
            List<NodeSpec> nodes = cluster.nodes(
                    Stream.concat(Stream.of(node), further.stream()).toArray(String[]::new));
            List<String> program = command.subList(further.size(), command.size());
            boolean isSeveral = nodes.size() > 1;
            boolean hasTerminal = !isSeveral && Terminal.isInteractive();
            Map<String, ProcessBuilder> programs = new LinkedHashMap<>();
            for (NodeSpec target : nodes) {
                // Fails if its machine is gone.
                Machine machine = cluster.machines().of(target);
                // A busy droplet seems to be down, but may still run the command.
                if (context.isOnDigitalOcean(name()) || machine.isUp()) {
                    ProcessBuilder process = onNode(context, cluster.name(), target.name(), program, hasTerminal);
                    if (!hasTerminal) {
                        process.redirectOutput(Redirect.PIPE).redirectError(Redirect.PIPE);
                    }
                    programs.put(target.name(), process);
                } else {
                    terminal.say("nonet: " + target.name() + ": its machine is down; see ./nonet status"
                            + NameOption.of(name()));
                }
            }
            NodeProcesses running = NodeProcesses.start(programs, isSeveral);
            if (isSeveral) {
                running.feed(System.in);
            }
            int highest = running.await(terminal, isSeveral, (target, code, printed) -> {
                if (!hasTerminal) {
                    printed.record(cluster, cluster.directory(), target, program, code);
                }
                if (isSeveral) {
                    terminal.say("nonet: " + target + ": exit code " + code);
                }
            });
            return programs.size() < nodes.size() ? Math.max(highest, ExitCode.FAILED) : highest;
        }

        /** The words for nodes between the first and {@code --}, which the parser takes for the start of the command. */
        private List<String> furtherNodes(Topology topology) {
            List<String> typed = typedArguments();
            int afterDashes = typed.size() - typed.indexOf("--") - 1;
            return command.stream()
                    .limit(afterDashes == 0 ? 0 : Math.max(0, command.size() - afterDashes))
                    .takeWhile(word -> NodeWords.isForNodes(word, topology))
                    .toList();
        }
    }

    @Command(
            name = "logs",
            header = "Show the logs of a node.",
            description = "Shows the logs of one service of a node, or of all. With several services each line starts"
                    + " with the service's name, and with several nodes with the node's.",
            footer = {
                "  ./nonet logs consul-0",
                "  ./nonet logs leader:consul",
                "  ./nonet logs nomad-client-0 nomad --follow",
                "  ./nonet logs consul-1 link --lines 20"
            })
    public static final class Logs extends ClusterCommand {
        /** The exit code of a command whose container was killed; it may be up again already. */
        private static final int KILLED = 137;

        @Parameters(
                arity = "1..*",
                paramLabel = NodeWords.LABEL,
                hideParamSyntax = true,
                completionCandidates = NodeWords.Candidates.class,
                description = {
                    NodeWords.HELP,
                    "SERVICE: link, consul, nomad, vault, dockerd, dns or plain-api. Default: the agent of the role, leader or follower; else all that the node runs."
                })
        private List<String> words = List.of();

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
            RunningCluster cluster = context.openEvenIfStopped(name());
            NodeWords given = NodeWords.of(words, cluster.topology());
            Map<String, Set<String>> wanted = new LinkedHashMap<>();
            for (NamedNode node : new NodeResolver(
                            cluster, cluster.directory(), cluster.procedure(), cluster.systems()::of)
                    .resolve(given.nodes())) {
                wanted.computeIfAbsent(node.name(), key -> new LinkedHashSet<>())
                        .addAll(services(cluster.topology(), node, given.service()));
            }
            if (follow) {
                return followAll(cluster, cluster.machines(), wanted);
            }
            wanted.forEach((node, services) -> {
                for (String service : services) {
                    String prefix =
                            (wanted.size() == 1 ? "" : node + ": ") + (services.size() == 1 ? "" : service + ": ");
                    log(cluster.machines().of(node), service).lines().forEach(line -> terminal.printRaw(prefix + line));
                }
            });
            return ExitCode.OK;
        }

        private List<String> services(Topology topology, NamedNode node, @Nullable String service) {
            List<String> running = Components.services(topology, node.node());
            if (service == null) {
                return node.role().isPresent() ? List.of(node.agent().label()) : running;
            }
            if (!running.contains(service)) {
                throw wrong("SERVICE: expected one of " + String.join(", ", running) + " on node " + node.name()
                        + ", found '" + service + "'");
            }
            return List.of(service);
        }

        private int followAll(Cluster cluster, Machines machines, Map<String, Set<String>> wanted) {
            Map<String, ProcessBuilder> programs = new LinkedHashMap<>();
            wanted.forEach((node, services) -> {
                // The input stays empty and open until this process ends; then the script ends, too.
                List<String> script = List.of("sh", "-c", follow(List.copyOf(services), lines));
                programs.put(
                        node,
                        onNode(context, cluster.name(), node, script, false).redirectInput(Redirect.PIPE));
            });
            boolean isSeveral = wanted.size() > 1;
            return NodeProcesses.start(programs, isSeveral).await(terminal, isSeveral, (node, code, printed) -> {
                if (code == KILLED || !machines.of(node).isUp()) {
                    terminal.say("nonet: " + node + ": its machine went down, so its logs end here");
                }
            });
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
}
