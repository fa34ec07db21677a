package io.nonet.procedures.internal;

import io.nonet.client.ClientException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.ClusterDifferences;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.Operations;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.settings.internal.ConfigurationFiles;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives running agents a configuration file. They read it after all others, and it replaces an earlier file of the same name.
 *
 * <p>The rules of {@link Operations} hold.
 *
 * <p>Example: {@code Reconfiguration.on(cluster, file).restart(cluster.topology().nomadClients())}.
 */
public final class Reconfiguration {
    /** The agent's folder as it will be. */
    private static final String NEXT = "/etc/nonet/configure/next";

    private static final String ARRIVING = "/etc/nonet/configure/file";

    private final RunningCluster cluster;
    private final ConfigurationFile file;
    private final AgentSystem system;
    private final Procedure procedure;
    private final String folder;
    /** That folder as it last worked. It stays after an interrupt, so that the next call can go back to it. */
    private final String backup;
    /** Agents read their files in the order of the names, in which this comes after those of the launch and of earlier calls. */
    private final String name;

    private Reconfiguration(RunningCluster cluster, ConfigurationFile file) {
        this.cluster = cluster;
        this.file = file;
        this.system = cluster.systems().of(file.agent());
        this.procedure = cluster.procedure();
        this.folder = "/etc/" + file.agent().label() + ".d";
        this.backup = "/etc/nonet/configure/before-" + file.agent().label();
        this.name = "user-at-%013d-%s".formatted(cluster.timeline().instant().toEpochMilli(), file.plainName());
    }

    /** The file's roles do not matter here. */
    public static Reconfiguration on(RunningCluster cluster, ConfigurationFile file) {
        return new Reconfiguration(cluster, file);
    }

    /** Why the agent's own check refuses the file on a node; empty if it does not. Changes nothing that the agent reads. */
    public Optional<String> refusal(NodeSpec node) {
        cluster.machines().of(node).write(List.of(new MachineFile(ARRIVING, NodeFiles.textOf(file), NodeFiles.SECRET)));
        cluster.machines()
                .of(node)
                .sh("rm -rf %1$s && cp -a %2$s %1$s && cd %1$s && rm -f %3$s && mv %4$s %5$s"
                        .formatted(NEXT, folder, sameName(), ARRIVING, name));
        ExecResult result = cluster.machines()
                .of(node)
                .attempt((file.agent() == Agent.CONSUL ? "consul validate -quiet " : "nomad config validate ") + NEXT);
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(inOneLine(result.stdout() + result.stderr()).replace(NEXT + "/" + name, file.name()));
    }

    /**
     * Puts the file on these nodes and reloads their agents, one by one. An agent that does not answer is restarted.
     *
     * @return the keys that a reload does not take, also those of the file that this one replaces
     * @throws TopologyException if an agent refuses the file; all of them have their old configuration then
     */
    public List<String> reload(List<NodeSpec> nodes) {
        List<String> keys = Stream.concat(Stream.of(file), nodes.stream().flatMap(node -> replaced(node).stream()))
                .flatMap(one -> ConfigurationFiles.keysThatNeedRestart(one).stream())
                .distinct()
                .toList();
        apply(nodes, false);
        return keys;
    }

    /**
     * Puts the file on these nodes and restarts their agents, one by one and the leader as the last server. A cluster that works is ready
     * again before each next one.
     *
     * @throws TopologyException as {@link #reload} does
     */
    public void restart(List<NodeSpec> nodes) {
        apply(nodes, true);
    }

    private void apply(List<NodeSpec> nodes, boolean restarts) {
        List<NodeSpec> inOrder = system.inRollingOrder(nodes);
        if (inOrder.size() < nodes.stream().distinct().count()) {
            throw new TopologyException(
                    file.name(), "nodes that run " + file.agent().title(), "others, too");
        }
        List<String> names = inOrder.stream().map(NodeSpec::name).toList();
        List<String> arguments = new ArrayList<>(names);
        // The command may be repeated in another folder.
        File source = new File(file.name());
        arguments.add(source.isFile() ? source.getAbsolutePath() : file.name());
        arguments.add("--agent=" + file.agent().label());
        if (restarts) {
            arguments.add("--restart");
        }
        UnfinishedOperation operation =
                UnfinishedOperation.of("configure", names, arguments).harmless(source.isFile());
        cluster.operations()
                .run(operation, () -> requirePossible(inOrder, restarts), () -> change(inOrder, restarts, operation));
    }

    private void requirePossible(List<NodeSpec> nodes, boolean restarts) {
        cluster.operations()
                .requireRestartable(
                        system,
                        nodes.stream()
                                .filter(node -> restarts || !system.answers(node))
                                .toList());
        Parallel.byItem(nodes, this::refusal)
                .forEach((node, refusal) -> refusal.ifPresent(words -> {
                    throw refused(node, words);
                }));
    }

    private void change(List<NodeSpec> inOrder, boolean restarts, UnfinishedOperation operation) {
        Consumer<NodeSpec> activate =
                restarts ? one -> cluster.restarts().restartAnyway(system, one) : this::reloadOrStart;
        Runnable recover = restarts ? cluster.operations().recovery() : () -> {};
        List<NodeSpec> changed = new ArrayList<>();
        for (NodeSpec node : inOrder) {
            if (restarts && !changed.isEmpty()) {
                cluster.operations().requireRestartable(system, List.of(node));
            }
            NodeShell shell = cluster.shell(node);
            shell.asCommand(
                    "write " + folder + "/" + name,
                    () -> cluster.machines()
                            .of(node)
                            .sh("{ [ -e %1$s ] || cp -a %2$s %1$s; } && ".formatted(backup, folder) + take(NEXT)));
            changed.add(0, node);
            try {
                activate.accept(node);
                recover.run();
            } catch (NotReadyException | ClientException e) {
                undo(changed, activate, recover);
                cluster.operations().end(operation);
                throw refused(
                        node,
                        e instanceof NotReadyException late
                                ? String.join("\n", late.problems()).replace(node.name() + ": ", "")
                                : String.valueOf(e.getMessage()));
            }
        }
        if (restarts) {
            // A reload takes none of the keys that end a difference.
            new ClusterDifferences(cluster.directory()).configured(file, changed);
        }
        Parallel.forEach(changed, node -> cluster.machines().of(node).sh("rm -rf " + backup));
    }

    /** @param changed the one that failed first: the cluster cannot be ready without it */
    private void undo(List<NodeSpec> changed, Consumer<NodeSpec> activate, Runnable recover) {
        for (NodeSpec node : changed) {
            NodeShell shell = cluster.shell(node);
            shell.asCommand(
                    "put the old files back",
                    () -> cluster.machines().of(node).sh(take(backup) + " && rm -rf " + backup));
        }
        changed.forEach(activate);
        recover.run();
    }

    /** The command that gives the agent the user's files of a folder. */
    private String take(String from) {
        return "rm -f %2$s/user-* && find %1$s -name 'user-*' -exec cp -a {} %2$s \\;".formatted(from, folder);
    }

    private String sameName() {
        return "user-[0-9][0-9]-%1$s user-at-%2$s-%1$s".formatted(file.plainName(), "[0-9]".repeat(13));
    }

    /** The file that a node has under the same name. */
    private Optional<ConfigurationFile> replaced(NodeSpec node) {
        String text = cluster.machines()
                .of(node)
                .attempt("cd " + folder + " && cat " + sameName())
                .stdout();
        try {
            return Optional.of(ConfigurationFiles.of(file.agent(), file.name(), text));
        } catch (TopologyException e) {
            // There is none, or somebody has edited it on the node.
            return Optional.empty();
        }
    }

    private void reloadOrStart(NodeSpec node) {
        NodeShell shell = cluster.shell(node);
        if (!system.answers(node)) {
            cluster.restarts().restartAnyway(system, node);
        } else if (file.agent() == Agent.CONSUL) {
            shell.asCommand("consul reload", () -> cluster.consul(node).agent().reload());
        } else {
            // Nomad has no call for it, and prints these lines whatever its log level is.
            String log = "/var/log/nonet/nomad/current";
            String start = "grep -n 'Reloading configuration' " + log + " | tail -n 1";
            String before = cluster.machines().of(node).attempt(start).stdout();
            shell.run("sv hup /etc/service/nomad");
            procedure.require(
                    "Nomad on " + node.name() + " reloads",
                    () -> !cluster.machines().of(node).attempt(start).stdout().equals(before) && system.answers(node));
            String errors = cluster.machines()
                    .of(node)
                    .attempt("tail -n +$(" + start + " | cut -d : -f 1) " + log
                            + " | grep -E 'Invalid log level|Failed to reload|reloading .* failed|failed to reload'")
                    .stdout();
            if (!errors.isEmpty()) {
                throw new NotReadyException(cluster.name(), Duration.ZERO, List.of(errors));
            }
        }
    }

    private TopologyException refused(NodeSpec node, String words) {
        return new TopologyException(file.name(), "a configuration that the agent accepts", words)
                .saying(file.agent().title() + " on " + node.name()
                        + " does not work with it, so all agents have their old configuration. Correct this: "
                        + inOneLine(words));
    }

    /** Puts an agent's output into one line, without what it logs at each start. */
    private static String inOneLine(String words) {
        return words.lines()
                .filter(line -> !line.matches(".*\\[(INFO|DEBUG|TRACE)].*"))
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
