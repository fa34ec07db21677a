package io.nonet.cli;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.operator.internal.NodeWords;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

@Command(
        name = "completion",
        header = "Print a completion script for your shell.",
        footer = {
            "  source <(./nonet completion bash)                                   in ~/.bashrc",
            "  source <(./nonet completion zsh)                                    in ~/.zshrc, after compinit",
            "  ./nonet completion fish >~/.config/fish/completions/nonet.fish"
        })
final class CompletionCommand extends CliCommand {
    private final Function<CliContext, CommandLine> parserOfAll;

    private static final String SEEN = "__fish_seen_subcommand_from ";

    /** Bash ends a word at a colon, so the generated function does not see {@code leader:consul} as one. */
    private static final String AFTER_COLON = """
            function _complete_nonet_nodes() {
              local pattern='(leader|followers?):([a-z]*)$'
              if [ -z "${ZSH_VERSION:-}" ] && [[ ${COMP_LINE:0:$COMP_POINT} =~ $pattern ]]; then
                COMPREPLY=($(compgen -W 'consul nomad' -- "${BASH_REMATCH[2]}"))
              else
                _complete_nonet "$@"
              fi
            }
            complete -F _complete_nonet_nodes -o default nonet
            """;

    enum Kind {
        BASH,
        ZSH,
        FISH
    }

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    private Kind shell = Kind.BASH;

    CompletionCommand(Function<CliContext, CommandLine> parserOfAll) {
        this.parserOfAll = parserOfAll;
    }

    @Override
    public Integer call() {
        CommandLine all = parserOfAll.apply(context);
        if (shell == Kind.FISH) {
            StringBuilder script = new StringBuilder("complete -c nonet -f");
            addFish(script, "", all);
            terminal.printRaw(script.toString());
        } else {
            // The bash script works in zsh, too: there it first loads zsh's emulation of bash completion.
            terminal.printRaw(AutoComplete.bash("nonet", all) + AFTER_COLON);
        }
        return ExitCode.OK;
    }

    /**
     * Adds the completions of a command: its options and subcommands, and their options and subcommands.
     *
     * @param seen fish's condition that the command has been typed; empty for {@code nonet} itself
     */
    private static void addFish(StringBuilder script, String seen, CommandLine command) {
        Map<String, CommandLine> commands = new LinkedHashMap<>(command.getSubcommands());
        commands.values().removeIf(one -> one.getCommandSpec().usageMessage().hidden());
        String condition = seen.isEmpty()
                ? "__fish_use_subcommand"
                : commands.isEmpty() ? seen : seen + "; and not " + SEEN + String.join(" ", commands.keySet());
        commands.forEach((name, subcommand) -> {
            String[] header = subcommand.getCommandSpec().usageMessage().header();
            addFish(script, condition, "-a " + name, header);
        });
        if (command.getCommandSpec().args().stream()
                .anyMatch(argument -> argument.completionCandidates() instanceof NodeWords.Candidates)) {
            addFish(script, condition, "-a '" + String.join(" ", new NodeWords.Candidates()) + "'", "Nodes");
        }
        for (OptionSpec option : command.getCommandSpec().options()) {
            String words = Arrays.stream(option.names())
                    .map(name -> name.startsWith("--") ? "-l " + name.substring(2) : "-s " + name.substring(1))
                    .collect(Collectors.joining(" "));
            addFish(script, condition, words + (option.arity().max() > 0 ? " -r -F" : ""), option.description());
        }
        commands.forEach((name, subcommand) ->
                addFish(script, (seen.isEmpty() ? "" : seen + "; and ") + SEEN + name, subcommand));
    }

    private static void addFish(StringBuilder script, String condition, String what, String... description) {
        String text = HumanText.quoteForFish(description.length == 0 ? "" : description[0]);
        script.append("\ncomplete -c nonet -n '%s' %s -d %s".formatted(condition, what, text));
    }
}
