package io.nonet.cli.operate;

import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.NodeWords;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NodeCopy;
import io.nonet.cluster.Parallel;
import io.nonet.observe.FileErrors;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "cp",
        header = "Copy files to or from a node.",
        description = {
            "Copies a file or a folder of up to 2 GiB, as cp -r does. One of both paths is NODE:/PATH.",
            "NODE: " + NodeWords.HELP + " Copies from several nodes go into a folder TO/NODE for each.",
            "Copies on a node keep their modes, and belong to root. Only you can read copies from a node."
        },
        footer = {
            "  ./nonet cp peers.json consul-0:/var/lib/consul/raft/",
            "  ./nonet cp nomad-server-0:/var/lib/nomad/server/keystore .",
            "  ./nonet cp consul-1:/var/log/nonet logs"
        })
public final class CopyCommand extends ClusterCommand {
    private static final String WORD = "(?:(?:leader|followers?|datacenter):)?[a-z0-9][a-z0-9-]*";

    /** A local path with a colon begins with a dot or a slash. */
    private static final Pattern ON_NODE = Pattern.compile("(?s)(" + WORD + "(?:," + WORD + ")*):(.*)");

    @Parameters(index = "0", paramLabel = "FROM", description = "A path, or NODE:/PATH.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "The same; an existing folder gets the copy inside it.")
    private String to = "";

    @Override
    public List<String> inputs() {
        return ON_NODE.matcher(to).matches() ? List.of(from) : List.of();
    }

    @Override
    public Integer call() {
        boolean uploads = ON_NODE.matcher(to).matches();
        Matcher remote = ON_NODE.matcher(uploads ? to : from);
        if (!remote.matches() || (uploads && ON_NODE.matcher(from).matches())) {
            throw wrong("expected NODE:/PATH as exactly one of FROM and TO; write a local name with a colon as ./NAME");
        }
        if (!remote.group(2).startsWith("/")) {
            throw wrong("expected an absolute path after " + remote.group(1) + ":, found '" + remote.group(2) + "'");
        }
        Cluster cluster = context.open(name());
        List<NodeSpec> nodes = cluster.nodes(remote.group(1));
        for (NodeSpec node : nodes) {
            if (!cluster.machine(node).isUp()) {
                throw new MachineException(node.name(), "its machine is down; see ./nonet status" + nameOption(name()));
            }
        }
        String path = remote.group(2);
        Parallel.forEach(nodes, node -> {
            NodeCopy copy = NodeCopy.on(cluster, node);
            try {
                if (uploads) {
                    copy.upload(Path.of(from), path);
                } else {
                    download(copy, path, nodes.size() == 1 ? to : Path.of(to, node.name()) + "/");
                }
            } catch (IOException e) {
                throw new WrongFileException("Cannot copy " + from + " to " + to + ": " + FileErrors.reason(e), e);
            }
        });
        return ExitCode.OK;
    }

    private void download(NodeCopy copy, String path, String local) throws IOException {
        if (local.endsWith("/")) {
            Files.createDirectories(Path.of(local));
        }
        warn(copy.download(path, Path.of(local)).stream()
                .map(left -> "left out " + left + ", which is neither a file nor a folder")
                .toList());
    }
}
