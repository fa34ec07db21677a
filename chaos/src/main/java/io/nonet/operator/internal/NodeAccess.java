package io.nonet.operator.internal;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeCopy;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs programs on nodes, and copies files to and from them. */
record NodeAccess(Session session) {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    ExecResult exec(String words, List<String> command) {
        if (command.isEmpty()) {
            throw new TopologyException("exec", "a command", "none");
        }
        Map<NodeSpec, ExecResult> results = Parallel.byItem(cluster().nodes(words), node -> {
            Machine machine = cluster().machines().of(node);
            // A busy droplet seems to be down, but may still run the command.
            return machine.isUp() || machine.silence().isPresent()
                    ? machine.exec(LIMIT, command)
                    : new ExecResult(1, "", "nonet: " + node.name() + ": its machine is down\n");
        });
        return new ExecResult(
                results.values().stream().mapToInt(ExecResult::exitCode).max().orElseThrow(),
                joined(results, ExecResult::stdout),
                joined(results, ExecResult::stderr));
    }

    private static String joined(Map<NodeSpec, ExecResult> results, Function<ExecResult, String> stream) {
        return results.entrySet().stream()
                .map(one -> results.size() == 1
                        ? stream.apply(one.getValue())
                        : stream.apply(one.getValue())
                                .lines()
                                .map(line -> one.getKey().name() + ": " + line + "\n")
                                .collect(Collectors.joining()))
                .collect(Collectors.joining());
    }

    void upload(Path from, String words, String to) {
        copy(words, to, (copy, node, count) -> copy.upload(from, to));
    }

    void download(String words, String from, Path to) {
        copy(
                words,
                from,
                (copy, node, count) -> copy.download(
                                from, count == 1 ? to : Files.createDirectories(to.resolve(node.name())))
                        .forEach(left -> session.warn("left out " + left + ", which is neither a file nor a folder")));
    }

    private interface Copying {
        void run(NodeCopy copy, NodeSpec node, int nodes) throws IOException;
    }

    private void copy(String words, String onNode, Copying copying) {
        if (!onNode.startsWith("/")) {
            throw new TopologyException("the path on " + words, "an absolute one", "'" + onNode + "'");
        }
        List<NodeSpec> nodes = cluster().nodes(words);
        for (NodeSpec node : nodes) {
            if (!cluster().machines().of(node).isUp()) {
                throw new MachineException(node.name(), "its machine is down; see nonet status" + session.nameOption());
            }
        }
        Parallel.forEach(nodes, node -> {
            try {
                copying.run(NodeCopy.on(cluster().machines(), node), node, nodes.size());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private RunningCluster cluster() {
        return session.cluster();
    }
}
