package io.nonet.cli;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.support.internal.NearestWord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints one message for a failure, and chooses the exit code. Prints the stack trace only with {@code --debug}. */
record ErrorReporter(Terminal terminal, boolean debug)
        implements IExecutionExceptionHandler, IParameterExceptionHandler {
    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
        if (failure instanceof WrongSettingException) {
            return handleParseException(new ParameterException(command, FailureWords.reason(failure)), new String[0]);
        }
        return failure instanceof ParameterException wrong
                ? handleParseException(wrong, new String[0])
                : report(failure);
    }

    @Override
    public int handleParseException(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        if (wrong instanceof UnmatchedArgumentException unmatched) {
            String first = unmatched.getUnmatched().get(0);
            boolean isCommand = !command.getSubcommands().isEmpty()
                    && command.getCommandSpec().positionalParameters().isEmpty();
            String kind =
                    first.startsWith("-") ? "unknown option" : isCommand ? "unknown command" : "unexpected argument";
            terminal.say("nonet: " + kind + " '" + first + "'");
            suggestion(first, command).ifPresent(word -> terminal.say("  Did you mean " + word + "?"));
        } else {
            // Picocli's message starts with "Error: " if an option of a group is missing.
            String message = String.valueOf(wrong.getMessage()).replaceFirst("^Error: ", "");
            terminal.say("nonet: " + message);
        }
        terminal.say("  See " + command.getCommandSpec().qualifiedName() + " --help.");
        return ExitCode.USAGE;
    }

    /** The command or option that is most similar to what the user typed; empty if none is similar. */
    private static Optional<String> suggestion(String typed, CommandLine command) {
        Stream<String> commands = command.getHelp().subcommands().keySet().stream();
        Stream<String> options = command.getCommandSpec().options().stream().map(OptionSpec::longestName);
        return NearestWord.to(typed, Stream.concat(commands, options).toList());
    }

    /** Prints the failure, and returns the exit code. */
    int report(Throwable thrown) {
        Throwable failure =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        int code = ExitCode.of(failure);
        if (code == ExitCode.INTERNAL) {
            terminal.say("nonet: internal error: " + failure);
            terminal.say("  " + (debug ? "The stack trace follows." : saveTrace(failure)));
        } else {
            terminal.say("nonet: " + failure.getMessage());
        }
        // For example, the removal failed after the launch had failed.
        Stream.of(failure.getSuppressed())
                .map(second -> String.valueOf(second.getMessage()))
                .filter(words -> !String.valueOf(failure.getMessage()).contains(words))
                .forEach(words -> terminal.say("  Another error followed: " + words));
        if (failure instanceof RunFileException) {
            terminal.say(
                    "  What to do: run nonet in a writable folder with free disk space; it writes to runs/ there.");
        }
        if (debug) {
            terminal.say(trace(failure));
        }
        return code;
    }

    /** Reports that output was lost; returns the exit code, which is no longer success. */
    int outputLost(int code) {
        terminal.say("nonet: Cannot write to standard output; some output is lost.");
        terminal.say("  What to do: free disk space where it is written.");
        return code == ExitCode.OK ? ExitCode.UNUSABLE : code;
    }

    /** Saves the stack trace in a temporary file; returns a sentence that says where. */
    private static String saveTrace(Throwable failure) {
        try {
            Path file = Files.createTempFile("nonet-error-", ".txt");
            Files.writeString(file, trace(failure));
            return "The stack trace is in " + file + "; please report it.";
        } catch (IOException e) {
            return "Run it again with " + CliCommand.DEBUG + " to see the stack trace, and please report it.";
        }
    }

    private static String trace(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString().stripTrailing();
    }
}
