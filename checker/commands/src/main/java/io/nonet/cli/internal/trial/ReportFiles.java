package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFormat;
import io.nonet.pipeline.internal.report.RepositoryJunitXml;
import io.nonet.pipeline.internal.report.RepositoryMarkdown;
import io.nonet.pipeline.internal.report.RepositoryReport;
import io.nonet.pipeline.internal.report.Sarif;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code nonet try} writes its findings for CI. */
final class ReportFiles extends CommandOptions {
    @Option(
            names = "--sarif",
            paramLabel = "FILE",
            description =
                    "Write the findings with their files and lines as SARIF, which GitHub shows in a pull request.")
    private @Nullable Path sarif;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Write JUnit XML, with a case for each job and disturbance.")
    private @Nullable Path junit;

    @Option(names = "--markdown", paramLabel = "FILE", description = "Write a short summary for a pull request.")
    private @Nullable Path markdown;

    private record Wanted(String option, Path file, OutputFormat format, Function<RepositoryReport, String> text) {
        OutputFile output(CliContext context) {
            return OutputFile.named(file, format, context.environment());
        }
    }

    private List<Wanted> wanted(CliContext context) {
        return wanted(context, RepositoryMarkdown::write);
    }

    private List<Wanted> wanted(CliContext context, Function<RepositoryReport, String> summary) {
        Path folder = context.workingDirectory();
        return Stream.of(
                        Optional.ofNullable(sarif)
                                .map(file ->
                                        new Wanted("--sarif", folder.resolve(file), OutputFormat.SARIF, Sarif::write)),
                        Optional.ofNullable(junit)
                                .map(file -> new Wanted(
                                        "--junit", folder.resolve(file), OutputFormat.XML, RepositoryJunitXml::write)),
                        Optional.ofNullable(markdown)
                                .map(file ->
                                        new Wanted("--markdown", folder.resolve(file), OutputFormat.MARKDOWN, summary)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Finds out before the trial what would lose its result, or another file. Then empties the earlier reports. */
    void requireUsable(CliContext context, boolean fixes) {
        Set<Path> seen = new HashSet<>();
        for (Wanted one : wanted(context)) {
            Path file = one.file();
            if (fixes) {
                throw wrong(one.option() + ": expected without --fix, whose result is a diff");
            }
            if (!seen.add(file.normalize())) {
                throw wrong(one.option() + ": expected a file of its own, found " + file + " again");
            }
            try {
                one.output(context).requireWritable();
            } catch (IOException e) {
                throw wrong(one.option() + ": " + FileErrors.reason(e));
            }
        }
        for (Wanted one : wanted(context)) {
            try {
                one.output(context).emptyEarlier();
            } catch (IOException e) {
                throw wrong(one.option() + ": expected a file that can be written, found " + one.file());
            }
        }
    }

    /** Asks for the report only if a file is wanted. */
    void write(CliContext context, Supplier<RepositoryReport> report) {
        write(context, report, RepositoryMarkdown::write);
    }

    /** @param summary writes the Markdown */
    void write(CliContext context, Supplier<RepositoryReport> report, Function<RepositoryReport, String> summary) {
        List<Wanted> wanted = wanted(context, summary);
        if (wanted.isEmpty()) {
            return;
        }
        RepositoryReport whole = report.get();
        for (Wanted one : wanted) {
            try {
                one.output(context).writePrivately(one.text().apply(whole));
            } catch (IOException e) {
                throw new EnvironmentUnusableException(
                        "Cannot write " + one.file() + ": " + FileErrors.reason(e),
                        "Free disk space, or give " + one.option() + " another file.",
                        e);
            }
        }
    }
}
