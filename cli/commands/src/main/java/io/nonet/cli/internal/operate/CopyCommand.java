package io.nonet.cli.internal.operate;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.fault.OperatorCommand;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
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
            "Copies on a node keep their modes, and belong to root. Only you can read copies from a node, and they replace only unedited earlier copies."
        },
        footer = {
            "  ./nonet cp peers.json consul-0:/var/lib/consul/raft/",
            "  ./nonet cp nomad-server-0:/var/lib/nomad/server/keystore .",
            "  ./nonet cp consul-1:/var/log/nonet logs"
        })
public final class CopyCommand extends OperatorCommand {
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
    protected void checkArguments() {
        Matcher remote = remote();
        if (!remote.group(2).startsWith("/")) {
            throw wrong("expected an absolute path after " + remote.group(1) + ":, found '" + remote.group(2) + "'");
        }
    }

    private boolean uploads() {
        return ON_NODE.matcher(to).matches();
    }

    private Matcher remote() {
        Matcher remote = ON_NODE.matcher(uploads() ? to : from);
        if (!remote.matches() || (uploads() && ON_NODE.matcher(from).matches())) {
            throw wrong("expected NODE:/PATH as exactly one of FROM and TO; write a local name with a colon as ./NAME");
        }
        return remote;
    }

    @Override
    protected RunningCluster connect() {
        return context.open(name());
    }

    @Override
    protected void run(RunningCluster cluster, Operator operator) {
        try {
            if (!uploads() && to.endsWith("/")) {
                Files.createDirectories(Path.of(to));
            }
            call(operator);
        } catch (IOException e) {
            throw failed(e);
        } catch (UncheckedIOException e) {
            throw failed(requireNonNull(e.getCause()));
        }
    }

    private WrongFileException failed(IOException cause) {
        return new WrongFileException("Cannot copy " + from + " to " + to + ": " + FileErrors.reason(cause), cause);
    }

    @Override
    public void call(Operator operator) {
        Matcher remote = remote();
        if (uploads()) {
            operator.upload(Path.of(from), remote.group(1), remote.group(2));
        } else {
            operator.download(remote.group(1), remote.group(2), Path.of(to));
        }
    }
}
