package io.nonet.cli.internal.command;

import io.nonet.cluster.internal.Project;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of {@code nonet}, with the options that all commands share. Picocli sets its fields from the command line. */
@Command(footerHeading = "%nExamples:%n")
@SuppressWarnings({"UnusedVariable", "NullAway.Init"})
public abstract class CliCommand implements Callable<Integer> {
    public static final String DEBUG = "--debug";
    public static final String NO_CONFIG = "--no-config";

    /** Set by {@link #toCommandLine}. */
    protected CliContext context;

    protected Terminal terminal;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    /** {@code Main} reads it before picocli parses the command line. Declared here so that picocli accepts it and help lists it. */
    @Option(names = DEBUG, description = "Log each step, and print stack traces.")
    private boolean debug;

    /** Prepares this command and its subcommands to run in this context; returns the parser for them. */
    public final CommandLine toCommandLine(CliContext given) {
        CommandLine line = new CommandLine(this)
                .registerConverter(Duration.class, HumanText::parseDuration)
                .setCaseInsensitiveEnumValuesAllowed(true);
        use(given);
        arrangeHelp(line);
        for (CommandLine subcommand : line.getSubcommands().values()) {
            CliCommand command = subcommand.getCommand();
            command.use(given);
            command.arrangeHelp(subcommand);
        }
        return line;
    }

    /** A command overrides this if it has so many options that its help needs {@link HelpGroups}. */
    protected void arrangeHelp(CommandLine line) {}

    /** What it reads on this computer, for the cluster's record: paths as typed, and {@code -} for standard input. */
    public List<String> inputs() {
        return List.of();
    }

    /** The subcommand that the command line names, or else this one. */
    public final CliCommand chosen() {
        List<CommandLine> named = spec.commandLine().getParseResult().asCommandLineList();
        return named.getLast().getCommand();
    }

    private void use(CliContext given) {
        context = given;
        terminal = given.terminal();
    }

    /** The exception to throw if the command line is wrong. */
    protected final ParameterException wrong(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }

    /** Whether the user gave an option. */
    protected final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** The command line as the user typed it, to repeat this command. */
    protected final String typedCommandLine() {
        return ("./" + spec.root().qualifiedName() + " " + ShellWord.line(typedArguments())).strip();
    }

    protected final List<String> typedArguments() {
        return spec.root().commandLine().getParseResult().originalArgs();
    }

    protected final void warn(Collection<String> warnings) {
        warnings.forEach(warning -> terminal.say("nonet: warning: " + warning));
    }

    /** A command that works on one cluster, which {@code --name} chooses. */
    public abstract static class ClusterCommand extends CliCommand {

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "The cluster's name. Default: the name in nonet.yaml, else nonet.")
        private @Nullable String name;

        protected final String name() {
            if (name == null) {
                name = isGiven(NO_CONFIG)
                        ? NameOption.DEFAULT_NAME
                        : new Project(context.workingDirectory()).defaultName();
            }
            return requireValid(name);
        }

        /** Checks the name of a cluster, which also becomes the name of a folder, and returns it. */
        public static String requireValid(String name) {
            return Topology.builder().name(name).build().name();
        }
    }

    /** Options that several commands share; picocli mixes them into each command. */
    public abstract static class CommandOptions {
        @Spec(Spec.Target.MIXEE)
        private CommandSpec command = CommandSpec.create();

        /** Like {@link CliCommand#wrong}. */
        public final ParameterException wrong(String problem) {
            return new ParameterException(command.commandLine(), problem);
        }

        protected final CliContext context() {
            return command.commandLine().<CliCommand>getCommand().context;
        }

        protected final boolean isGiven(String option) {
            return command.commandLine().getParseResult().hasMatchedOption(option);
        }
    }
}
