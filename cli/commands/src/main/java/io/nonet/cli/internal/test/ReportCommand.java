package io.nonet.cli.internal.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.record.ClusterRuns;
import io.nonet.cli.internal.record.Export;
import io.nonet.cli.internal.record.Exporter;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFile.ForeignFileException;
import io.nonet.observe.internal.OutputFormat;
import io.nonet.observe.internal.SummaryFile;
import io.nonet.reports.ReportFormat;
import io.nonet.reports.RunIndex;
import io.nonet.reports.internal.Comparison;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.internal.KnownRuns;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "report",
        header = "Create the report of a run, or compare two runs.",
        description = {
            "Creates a page that shows what happened in a run, and prints its path. The page is a single"
                    + " file that opens without a server or a network. Other formats are printed instead;"
                    + " docs/formats.md describes the JSON.",
            "The formats sh and java write what you did to a cluster of nonet up as a shell script or a JUnit test, which replays it on a new cluster.",
            "A run that was killed has a report too, marked as incomplete."
        },
        subcommands = {ReportCommand.Compare.class, ReportCommand.All.class},
        footer = {
            "  ./nonet report --open",
            "  ./nonet report 20260301T120000.000Z-LeaderElectionScenario-elects",
            "  ./nonet report --name other --format md",
            "  ./nonet report --format md >> \"$GITHUB_STEP_SUMMARY\"",
            "  ./nonet report --format sh --output incident.sh",
            "  ./nonet report --format java --output src/test/java/IncidentTest.java",
            "  ./nonet report all",
            "  ./nonet report compare RUN latest"
        })
public final class ReportCommand extends CliCommand {
    /** Each {@link ReportFormat}, and the two replays. */
    public enum Format {
        HTML,
        JSON,
        MD,
        JUNIT,
        OPEN_TEST_REPORTING,
        SH,
        JAVA
    }

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "A run's name under runs/, its path, the path of its run.json, or latest. Default: latest.")
    private @Nullable String run;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "In place of RUN: the last cluster of this name that nonet up launched from this folder.")
    private @Nullable String name;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "html, json, md, junit or open-test-reporting; or sh or java for a replay. Default: html.")
    private Format format = Format.HTML;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write to this file. Default: html to report.html beside the run file, other formats to"
                    + " standard output.")
    private @Nullable Path output;

    @Option(names = "--force", description = "Overwrite FILE even if Nonet did not write it, or it was edited.")
    private boolean force;

    @Option(names = "--open", description = "Open the page in a browser.")
    private boolean open;

    @Override
    public Integer call() {
        if (open && format != Format.HTML) {
            throw wrong("--open: expected with --format html only");
        }
        if (name != null && run != null) {
            throw wrong("expected either RUN or --name, found both");
        }
        Path found = name == null ? runFile(context, requireNonNullElse(run, KnownRuns.LATEST)) : runOfCluster(name);
        if (output != null && isSameFile(output, found)) {
            throw wrong("--output: expected another file than the run's own record, found " + output);
        }
        if (output != null && !force) {
            try {
                outputFile(output).requireWritable();
            } catch (IOException e) {
                throw wrong("--output: " + FileErrors.reason(e)
                        + (e instanceof ForeignFileException ? ", or add --force" : ""));
            }
        }
        ClusterRuns.gather(context, found);
        if (format == Format.SH || format == Format.JAVA) {
            export(found);
            return ExitCode.OK;
        }
        ReportFormat report = ReportFormat.valueOf(format.name());
        RunReport read = read(found, "The run", terminal);
        if (format != Format.HTML && output == null) {
            terminal.print(report.text(read).stripTrailing());
            return ExitCode.OK;
        }
        Path file = output == null ? RunIndex.writePage(found, read) : write(output, report.text(read));
        if (open && !Terminal.browse(file.toUri().toString())) {
            terminal.say("Cannot start a browser here. Open the page yourself.");
        }
        terminal.printRaw(file.toAbsolutePath().normalize().toString());
        return ExitCode.OK;
    }

    private Path runOfCluster(String wanted) {
        Path runs = context.workingDirectory().resolve("runs");
        Map<String, Path> known = ClusterRuns.lastByName(runs);
        Path found = known.get(wanted);
        if (found == null) {
            throw wrong("--name: no cluster '" + wanted + "' has a record in " + runs + ". "
                    + (known.isEmpty() ? "" : "These have one: " + String.join(", ", known.keySet()) + ". ")
                    + "A record is in the folder in which nonet up ran");
        }
        return found;
    }

    private void export(Path runFile) {
        Export export = format == Format.SH
                ? Exporter.installed().script(runFile)
                : Exporter.installed().test(runFile, output == null ? Path.of("/IncidentTest.java") : output);
        export.notes().forEach(note -> terminal.say("nonet: " + note));
        if (output == null) {
            terminal.printExactly(outputFormat().withChecksum(export.text()).getBytes(UTF_8));
            return;
        }
        boolean isNew = !Files.exists(output);
        write(output, export.text());
        if (isNew && format == Format.SH && !output.toFile().setExecutable(true)) {
            terminal.say("nonet: cannot make the script executable; run it with sh");
        }
        terminal.printRaw(output.toAbsolutePath().normalize().toString());
    }

    private OutputFormat outputFormat() {
        return switch (format) {
            case HTML -> OutputFormat.HTML;
            case JSON -> OutputFormat.JSON;
            case MD -> OutputFormat.MARKDOWN;
            case JUNIT, OPEN_TEST_REPORTING -> OutputFormat.XML;
            case SH -> OutputFormat.SHELL;
            case JAVA -> OutputFormat.JAVA;
        };
    }

    private OutputFile outputFile(Path file) {
        return OutputFile.named(file, outputFormat(), context.environment());
    }

    private static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            // One of them does not exist.
            return false;
        }
    }

    private Path write(Path file, String text) {
        try {
            if (force) {
                outputFile(file).overwrite(text);
            } else {
                outputFile(file).write(text);
            }
            return file;
        } catch (IOException e) {
            throw new WrongFileException("--output: cannot write " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /**
     * The run file for the argument {@code RUN}.
     *
     * @throws io.nonet.reports.model.internal.KnownRuns.UnknownRunException if there is no such run; lists the runs
     */
    public static Path runFile(CliContext context, String run) {
        return new KnownRuns(context.workingDirectory().resolve("runs")).find(run);
    }

    /**
     * Reads a run, and prints a message if it is incomplete.
     *
     * @param subject the run in that message, such as {@code The run}
     * @throws WrongFileException if the file has another version of the format, or if a line is not valid; names the line
     */
    private static RunReport read(Path file, String subject, Terminal terminal) {
        try {
            RunReport read = RunReader.read(file);
            if (!read.ending().complete()) {
                terminal.say(subject + " is incomplete: " + read.ending().reason() + ".");
            }
            return read;
        } catch (RunFileException e) {
            throw new WrongFileException(String.valueOf(e.getMessage()), e);
        }
    }

    /** This only warns, since scripts that give these options to a subcommand must keep working. */
    private void warnOfIgnoredOptions(String subcommand) {
        warn(Stream.of("--name", "--format", "--output", "--force", "--open")
                .filter(this::isGiven)
                .map(option ->
                        option + " is ignored with " + subcommand + "; see ./nonet report " + subcommand + " --help.")
                .toList());
    }

    @Command(
            name = "compare",
            header = "Compare two runs, and show what got slower.",
            description = "Compares two runs, of the same scenario or of two versions: durations, measurements,"
                    + " requests and checks. Slower means more than 10 %% longer and by more than 50 ms (latencies:"
                    + " 1 ms).",
            footer = {"  ./nonet report compare 20260301T120000.000Z-LeaderElectionScenario-elects latest"})
    static final class Compare extends CliCommand {
        @ParentCommand
        private ReportCommand report = new ReportCommand();

        @Parameters(index = "0", paramLabel = "RUN_A", description = "The first run, named as for nonet report.")
        private String before = "";

        @Parameters(index = "1", paramLabel = "RUN_B", description = "The run to compare with it.")
        private String after = "";

        @Option(names = "--json", description = "Print a JSON object.")
        private boolean json;

        @Override
        public Integer call() {
            report.warnOfIgnoredOptions("compare");
            Comparison comparison = Comparison.of(
                    read(runFile(context, before), "The run " + before, terminal),
                    read(runFile(context, after), "The run " + after, terminal));
            String one = comparison.before().started().name();
            String other = comparison.after().started().name();
            if (!one.equals(other)) {
                terminal.say("These are runs of different tests: A of " + one + ", B of " + other + ".");
            }
            if (json) {
                terminal.print(comparison.json());
            } else {
                comparison.lines().forEach(terminal::print);
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "all",
            header = "Create the reports of all runs in a folder, and an index page.",
            description = "Prints the path of the index page. Beside it are summary.md, summary.json, junit.xml and"
                    + " open-test-report.xml with the results of all runs, for CI systems.",
            footer = {
                "  ./nonet report all",
                "  ./nonet report all target/runs && cat target/runs/summary.md >>\"$GITHUB_STEP_SUMMARY\""
            })
    static final class All extends CliCommand {
        @ParentCommand
        private ReportCommand report = new ReportCommand();

        @Parameters(paramLabel = "FOLDER", arity = "0..1", description = "The folder with the runs. Default: runs.")
        private Path folder = Path.of("runs");

        @Override
        public Integer call() {
            report.warnOfIgnoredOptions("all");
            Path runs = context.workingDirectory().resolve(folder);
            List<Path> runFiles = new KnownRuns(runs).since("");
            if (runFiles.isEmpty()) {
                throw wrong("FOLDER: expected a folder with runs, found none in " + runs);
            }
            for (SummaryFile file : SummaryFile.OF_RUNS) {
                if (!OutputFile.isFreeForDefault(file.in(runs), file.format())) {
                    throw wrong("FOLDER: " + ForeignFileException.words(file.in(runs)));
                }
            }
            Path page = RunIndex.writeReports(runs, "all runs in " + folder, runFiles)
                    .orElseThrow();
            terminal.printRaw(page.toString());
            return ExitCode.OK;
        }
    }
}
