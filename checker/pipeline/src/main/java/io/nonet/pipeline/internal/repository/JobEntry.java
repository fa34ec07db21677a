package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Setting.Given;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.finding.FindingType;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A job in {@code nonet.yaml} with the defaults that it does not replace, or files on the command line.
 *
 * @param line 0 for files on the command line
 * @param files absolute; they run together
 * @param render the shell command that prints the job of such a file
 * @param reads patterns of more files that it depends on
 */
public record JobEntry(
        String name,
        int line,
        List<Path> files,
        Optional<String> render,
        List<String> reads,
        List<Accepted> accepted,
        Settings settings) {
    public JobEntry {
        files = List.copyOf(files);
        reads = List.copyOf(reads);
        accepted = List.copyOf(accepted);
    }

    /** Returns a copy with these settings on top of its own. */
    public JobEntry with(Collection<Setting> particular) {
        return new JobEntry(name, line, files, render, reads, accepted, settings.with(particular));
    }

    public JobEntry acceptingOnlyGaps() {
        List<Accepted> gaps = accepted.stream()
                .map(one -> new Accepted(
                        one.findings().stream()
                                .filter(id -> FindingType.of(id).orElseThrow().gravity() == FindingType.Gravity.GAP)
                                .toList(),
                        one.against(),
                        one.text(),
                        one.reason(),
                        one.line()))
                .toList();
        return new JobEntry(name, line, files, render, reads, gaps, settings);
    }

    /** Returns these settings for another job. */
    public JobEntry as(String otherName, List<Path> otherFiles) {
        return new JobEntry(otherName, line, otherFiles, render, reads, accepted, settings);
    }

    /** Returns this job with other values, which this command renders from these files. */
    JobEntry variant(String values, Optional<String> command, List<String> moreReads) {
        return new JobEntry(
                name + " with " + values,
                line,
                files,
                command,
                Stream.concat(reads.stream(), moreReads.stream()).toList(),
                accepted,
                settings);
    }

    /**
     * Returns its settings with the values that they take from the environment and from files.
     *
     * @throws JobFileException if a variable is not set
     * @throws WrongFileException if a file cannot be read
     */
    public Settings resolved(Map<String, String> environment) {
        return settings.resolved((setting, given) -> value(given, environment)
                .orElseThrow(() -> new JobFileException("The environment variable " + given.text()
                        + " is not set. Line " + setting.line() + " of nonet.yaml takes a value from it.")));
    }

    static Optional<String> value(Given given, Map<String, String> environment) {
        return switch (given.source()) {
            case TEXT -> Optional.of(given.text());
            case FILE -> Optional.of(InputFile.text(Path.of(given.text())).replaceFirst("\\r?\\n\\z", ""));
            // CI gives an empty value for a secret that it withholds.
            case ENVIRONMENT ->
                Optional.ofNullable(environment.get(given.text())).filter(value -> !value.isEmpty());
        };
    }

    /** Equal for entries that differ only in their lines and reasons. */
    List<Object> meaning() {
        return List.of(
                name,
                reads,
                inputs(),
                accepted.stream()
                        .map(one -> List.of(one.findings(), one.against(), one.text()))
                        .toList());
    }

    /** Equal for entries that run the same. */
    List<Object> inputs() {
        return List.of(
                files,
                render,
                settings.all().stream()
                        .map(one -> List.of(one.key().name(), one.values()))
                        .toList());
    }
}
