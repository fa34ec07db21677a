package io.nonet.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.CliContext;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.FileErrors;
import io.nonet.observe.OwnerOnly;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.reports.machine.RepositoryJunitXml;
import io.nonet.reports.machine.RepositoryMarkdown;
import io.nonet.reports.machine.Sarif;
import io.nonet.reports.model.RepositoryReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code nonet try} writes its findings for CI. */
final class ReportFiles extends CommandOptions {
    /** How Nonet's reports begin, in all releases. */
    private static final Pattern REPORT = Pattern.compile(
            "## \\S+ Nonet: |\\{\\s*\"\\$schema\"(?s:.*)\"name\"\\s*:\\s*\"Nonet\""
                    + "|<\\?xml [^>]*>\\s*<testsuites(/>|></testsuites>|><testsuite name=\"[^\"]*\" time=\"[^\"]*\" tests=\"\\d+\" errors=)");

    private static final int BEGINNING = 4096;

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

    private record Wanted(String option, Path file, Function<RepositoryReport, String> format) {}

    private List<Wanted> wanted(CliContext context) {
        Path folder = context.workingDirectory();
        return Stream.of(
                        Optional.ofNullable(sarif)
                                .map(file -> new Wanted("--sarif", folder.resolve(file), Sarif::write)),
                        Optional.ofNullable(junit)
                                .map(file -> new Wanted("--junit", folder.resolve(file), RepositoryJunitXml::write)),
                        Optional.ofNullable(markdown)
                                .map(file -> new Wanted("--markdown", folder.resolve(file), RepositoryMarkdown::write)))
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
            if (!isStepSummary(context, file) && !mayReplace(file)) {
                throw wrong(one.option() + ": expected a new file or an earlier report, found " + file
                        + ", which is neither. Choose another name, or remove it");
            }
            Path existing = Stream.iterate(file, Objects::nonNull, Path::getParent)
                    .filter(Files::exists)
                    .findFirst()
                    .orElse(file);
            if (!Files.isWritable(existing) || Files.isDirectory(existing) == existing.equals(file)) {
                throw wrong(one.option() + ": expected a file that can be written, found " + file);
            }
        }
        wanted(context).stream()
                .filter(one -> !isStepSummary(context, one.file()))
                .forEach(this::emptyEarlier);
    }

    /** It would pass for the result of this command, if that is stopped. */
    private void emptyEarlier(Wanted report) {
        try {
            if (isPlainFile(report.file()) && Files.size(report.file()) > 0) {
                Files.write(report.file(), new byte[0]);
            }
        } catch (IOException e) {
            throw wrong(report.option() + ": expected a file that can be written, found " + report.file());
        }
    }

    private static boolean isPlainFile(Path file) {
        return Files.isRegularFile(file) && !file.toString().matches("/dev/(std(out|err)|fd/\\d+)");
    }

    /** Other commands of a step may have written to it, so the report is appended. */
    private static boolean isStepSummary(CliContext context, Path file) {
        return file.toString().equals(context.environment().get("GITHUB_STEP_SUMMARY"));
    }

    /** An empty file may be, as from {@code mktemp}, unless Git tracks it. */
    private static boolean mayReplace(Path file) {
        if (!isPlainFile(file)) {
            return true;
        }
        try (InputStream text = Files.newInputStream(file)) {
            String beginning = new String(text.readNBytes(BEGINNING), UTF_8);
            return beginning.isEmpty()
                    ? !Changes.isTracked(file)
                    : REPORT.matcher(beginning).lookingAt();
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks for the report only if a file is wanted. */
    void write(CliContext context, Supplier<RepositoryReport> report) {
        List<Wanted> wanted = wanted(context);
        if (wanted.isEmpty()) {
            return;
        }
        RepositoryReport whole = report.get();
        for (Wanted one : wanted) {
            try {
                Files.createDirectories(one.file().resolveSibling(""));
                byte[] text = one.format().apply(whole).getBytes(UTF_8);
                if (Files.exists(one.file())) {
                    // It may be a pipe, or the runner's own file.
                    Files.write(
                            one.file(),
                            text,
                            isStepSummary(context, one.file())
                                    ? StandardOpenOption.APPEND
                                    : StandardOpenOption.TRUNCATE_EXISTING);
                } else {
                    OwnerOnly.write(one.file(), text);
                }
            } catch (IOException e) {
                throw new EnvironmentUnusableException(
                        "Cannot write " + one.file() + ": " + FileErrors.reason(e),
                        "Free disk space, or give " + one.option() + " another file.",
                        e);
            }
        }
    }
}
