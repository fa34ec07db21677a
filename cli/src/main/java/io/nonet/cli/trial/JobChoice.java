package io.nonet.cli.trial;

import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.repository.ChangedJobs;
import io.nonet.cli.repository.Changes;
import io.nonet.cli.repository.JobEntry;
import io.nonet.cli.repository.JobsFile;
import io.nonet.cli.repository.Shard;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose among the jobs of {@code nonet.yaml}. */
final class JobChoice extends CommandOptions {
    @Option(
            names = "--changed",
            paramLabel = "REF",
            description =
                    "Take only the jobs whose files, settings, or files that they read have changed since your branch left this Git revision, such as origin/main.")
    private @Nullable String revision;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            converter = Shard.Converter.class,
            description = "Take only this part of the jobs, such as 2/4 on the second of four machines.")
    private @Nullable Shard shard;

    @Option(
            names = "--render",
            description =
                    "With --dry-run: run the render commands of nonet.yaml on this computer. A trial always does.")
    private boolean renders;

    /**
     * The jobs to try.
     *
     * @param changes those of {@code --changed}, else those that are not committed; empty outside of Git
     * @param notes why other jobs are left out
     * @param renders whether render commands run
     */
    record Chosen(List<JobEntry> jobs, Optional<Changes> changes, List<String> notes, boolean renders) {}

    /** Refuses them, since the command line names files. */
    void requireNone() {
        Stream.of("--changed", "--shard", "--render")
                .filter(this::isGiven)
                .findFirst()
                .ifPresent(option -> {
                    throw wrong(option + ": expected without a file, since it is for the jobs of nonet.yaml");
                });
    }

    /** @param names of jobs; none for all */
    Chosen choose(Repository repository, List<String> names, boolean isDryRun) {
        repository.requireValid();
        JobsFile file = repository.file;
        List<JobEntry> jobs = file.jobs().stream()
                .filter(job -> names.isEmpty() || names.contains(job.name()))
                .map(job -> job.with(repository.given))
                .toList();
        List<String> notes = new ArrayList<>();
        Optional<Changes> changes = revision == null
                ? Changes.uncommitted(file.folder())
                : Optional.of(Changes.since(file.folder(), revision));
        if (revision != null) {
            ChangedJobs changed = new ChangedJobs(file, changes.orElseThrow());
            int all = jobs.size();
            jobs = changed.among(jobs);
            notes.add("Changed since " + revision.replaceFirst("^([0-9a-f]{12})[0-9a-f]{28,}$", "$1") + ": "
                    + jobs.size() + " of " + HumanText.count(all, "job") + ".");
            List<String> unlisted = changed.unlisted().stream()
                    .map(path -> file.folder().relativize(path).toString())
                    .toList();
            if (!unlisted.isEmpty()) {
                notes.add("Changed, but in no job of " + file.name() + ", and so not tried: " + Phrases.some(unlisted)
                        + ".");
            }
        }
        if (shard != null) {
            int all = jobs.size();
            jobs = shard.of(jobs);
            notes.add("Shard " + shard + " has " + jobs.size() + " of " + HumanText.count(all, "job") + ".");
        }
        return new Chosen(jobs, changes, notes, renders || !isDryRun);
    }
}
