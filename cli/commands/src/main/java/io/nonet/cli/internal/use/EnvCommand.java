package io.nonet.cli.internal.use;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.internal.NodeWords;
import io.nonet.support.internal.ShellWord;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "env",
        header = "Print the environment that connects the consul and nomad commands to a cluster.",
        description = {
            "Prints the environment variables that the consul and nomad commands need to reach a cluster,"
                    + " and a PATH with both programs in the cluster's versions. The programs come from the machine"
                    + " image, or from HashiCorp if those do not run on this host. One that does not start here is"
                    + " replaced by the nodes' program, in a container.",
            "With Vault it does the same for the vault command. With ACLs or Vault they include the operator's tokens, so keep the output out of logs.",
            "The shell then points at this cluster or at nothing. Its earlier addresses, tokens and namespaces"
                    + " are unset, and a command for which the cluster has no agent reaches nothing. If this command"
                    + " fails, it prints a script that disconnects all three, and fails, too.",
            "The commands connect to a Consul server and a Nomad server that follow their leaders, or to"
                    + " the agents of one node. If a fault cuts those off, run it again.",
            "If the cluster is on DigitalOcean or on another host's engine, they connect through tunnels, which a background process keeps open"
                    + " until the cluster is removed or has expired. On DigitalOcean both programs must be installed, unless"
                    + " this host has the machine image."
        },
        footer = {
            "  eval \"$(./nonet env)\" && consul members",
            "  eval \"$(./nonet env --node nomad-client-1)\"",
            "  ./nonet env --shell fish | source",
            "  ./nonet env --shell powershell | Out-String | Invoke-Expression",
            "  eval \"$(./nonet env --unset)\""
        })
public final class EnvCommand extends ClusterCommand {
    @Option(
            names = "--node",
            paramLabel = "NODE",
            completionCandidates = NodeWords.Candidates.class,
            description = "Connect to the agents of this one node: its name, or a word such as leader:consul.")
    private @Nullable String node;

    @Option(
            names = "--shell",
            paramLabel = "SHELL",
            description = "The format to print: ${COMPLETION-CANDIDATES}. Default: that of the calling shell.")
    private EnvFormat format = EnvFormat.valueOf(System.getProperty("nonet.shell", "sh"));

    @Option(
            names = "--unset",
            description =
                    "Print the commands that unset all these variables, so that the programs use their default addresses again; needs no cluster.")
    private boolean unset;

    @Override
    public Integer call() {
        Path programs = AgentBinaries.cache(context);
        String searchPath = context.environment().getOrDefault("PATH", "");
        terminal.printRaw(format.render(unset ? undo(programs, searchPath) : connect(), searchPath));
        return ExitCode.OK;
    }

    /** The change that unsets all variables, and removes folders below {@code programs} from PATH. */
    static Change undo(Path programs, String searchPath) {
        String rest = Arrays.stream(searchPath.split(File.pathSeparator, -1))
                .filter(entry -> entry.isEmpty() || !Path.of(entry).startsWith(programs))
                .collect(Collectors.joining(File.pathSeparator));
        Map<String, String> variables = rest.equals(searchPath) ? Map.of() : Map.of("PATH", rest);
        return new Change(variables, ClientVariables.NAMES, Optional.empty());
    }

    /** The change that connects the shell to the cluster. */
    private Change connect() {
        RunningCluster cluster = context.open(name());
        // Fails if the certificates are missing, with a clearer message than that of consul or nomad.
        cluster.directory().read();
        TargetAgents agents = TargetAgents.of(cluster, node, warning -> warn(List.of(warning)));
        Map<String, String> variables = HoldTunnelsCommand.lastingAddresses(
                        agents, context, cluster, cluster.directory())
                .variables(cluster, cluster.directory());
        return new Change(variables, ClientVariables.NAMES, AgentBinaries.folder(context, cluster, agents));
    }

    /**
     * A change to a shell's environment.
     *
     * @param variables the variables to set, in the order in which they are printed
     * @param names all variables that Nonet sets; those without a value are unset, so that none of another cluster's remain
     * @param first the folder to put first on PATH
     */
    record Change(Map<String, String> variables, List<String> names, Optional<Path> first) {
        List<String> unset() {
            return names.stream().filter(name -> !variables.containsKey(name)).toList();
        }
    }

    /**
     * The formats of {@code nonet env}. Their names are the values of the option {@code --shell}.
     *
     * <p>All values are quoted, so that a shell does not run anything in them.
     */
    enum EnvFormat {
        /** For sh, bash, zsh and dash. Quoted text is literal in patterns, too. */
        sh("export %s=%s", "unset %s", "case \"$PATH\" in %2$s*) ;; *) export PATH=%2$s\"$PATH\" ;; esac"),
        /** For fish, where PATH is a list. A universal variable is the user's stored setting, so an empty one only hides it. Its {@code set} keeps a failed status, hence {@code true}. */
        fish(
                "set -gx %s %s;",
                "set -eg %1$s; not set -qU %1$s; or set -gx %1$s ''; true;",
                "test \"$PATH[1]\" = %1$s; or set -gx PATH %1$s $PATH; true;"),
        /** For PowerShell, which treats typographic quotes as quotes, too. */
        powershell(
                "$env:%s = %s",
                "Remove-Item -ErrorAction SilentlyContinue Env:%s",
                "if (-not $env:PATH.StartsWith(%2$s)) { $env:PATH = %2$s + $env:PATH }"),
        /** One JSON object, in which a variable to unset is null. */
        json("", "", "") {
            @Override
            String render(Change change, String searchPath) {
                ObjectNode json = JsonNodeFactory.instance.objectNode();
                change.variables().forEach(json::put);
                change.unset().forEach(json::putNull);
                change.first().ifPresent(folder -> {
                    String start = folder + File.pathSeparator;
                    json.put("PATH", searchPath.startsWith(start) ? searchPath : start + searchPath);
                });
                return json.toPrettyString();
            }
        };

        /** The command that sets and exports a variable. Arguments: its name and its quoted value. */
        private final String set;

        /** The command that unsets a variable, and does nothing if it is not set. Argument: its name. */
        private final String unset;

        /**
         * The command that puts a folder first on PATH, unless it is first already. Arguments: the quoted folder, and the quoted folder
         * followed by the separator.
         */
        private final String first;

        EnvFormat(String set, String unset, String first) {
            this.set = set;
            this.unset = unset;
            this.first = first;
        }

        /** Quotes a text as one word for this shell. */
        private String quote(String text) {
            return switch (this) {
                case sh -> ShellWord.quoted(text);
                case fish -> HumanText.quoteForFish(text);
                case powershell -> "'" + text.replaceAll("(['\u2018\u2019\u201a\u201b])", "$1$1") + "'";
                case json -> text;
            };
        }

        /** The script that makes a change; for {@link #json}, the variables. */
        String render(Change change, String searchPath) {
            List<String> lines = new ArrayList<>();
            change.unset().forEach(name -> lines.add(unset.formatted(name)));
            change.variables().forEach((name, value) -> lines.add(set.formatted(name, quote(value))));
            change.first().ifPresent(folder -> {
                String start = quote(folder + File.pathSeparator);
                lines.add(first.formatted(quote(folder.toString()), start));
            });
            return String.join("\n", lines);
        }
    }
}
