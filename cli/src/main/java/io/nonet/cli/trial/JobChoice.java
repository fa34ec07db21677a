package io.nonet.cli.trial;

import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.HumanText;
import io.nonet.jobs.internal.settings.Settings;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.pipeline.internal.cluster.TopologyChoice;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.host.Host;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.repository.ChangedJobs;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.pipeline.internal.repository.DeclaredSecrets;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.repository.Shard;
import io.nonet.pipeline.internal.request.RequestReader;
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
            description = "Take only this part of the jobs, such as 2/4 on the second of four machines.")
    private @Nullable String shard;

    @Option(
            names = "--render",
            description =
                    "With --dry-run: run the render commands of nonet.yaml on this computer. A trial always does.")
    private boolean renders;

    /** Refuses them, since the command line names files. */
    void requireNone() {
        Stream.of("--changed", "--shard", "--render")
                .filter(this::isGiven)
                .findFirst()
                .ifPresent(option -> {
                    throw wrong(option + ": expected without a file, since it is for the jobs of nonet.yaml");
                });
    }

    /**
     * The jobs to try.
     *
     * @param given the settings of the command line
     * @param names of jobs; none for all
     */
    Repository choose(
            JobsFile file,
            Settings given,
            TopologyChoice topology,
            Frontend frontend,
            List<String> names,
            boolean isDryRun) {
        Host host = context().host().in(file.folder());
        var unused = topology.inFile();
        Repository.requireValid(file, new RequestReader(host, frontend));
        List<JobEntry> jobs = file.jobs().stream()
                .filter(job -> names.isEmpty() || names.contains(job.name()))
                .map(job -> job.with(given.all()))
                .toList();
        List<String> notes = new ArrayList<>();
        Optional<ChangedJobs> changed = (revision == null
                        ? Changes.uncommitted(file.folder())
                        : Optional.of(Changes.since(file.folder(), revision)))
                .map(changes -> new ChangedJobs(file, changes));
        if (revision != null) {
            List<JobEntry> unlisted = names.isEmpty() ? changed.orElseThrow().unlisted() : List.of();
            int all = jobs.size() + unlisted.size();
            jobs = Stream.concat(
                            changed.orElseThrow().among(jobs).stream(),
                            unlisted.stream().map(job -> job.with(given.all())))
                    .toList();
            notes.add("Changed since " + revision.replaceFirst("^([0-9a-f]{12})[0-9a-f]{28,}$", "$1") + ": "
                    + jobs.size() + " of " + HumanText.count(all, "job") + ".");
            if (!unlisted.isEmpty()) {
                notes.add("In no entry of " + file.name() + ", and tried all the same: "
                        + Phrases.some(unlisted.stream().map(JobEntry::name).toList())
                        + ". For other settings give them entries, or exclude them.");
            }
            notes.addAll(changed.orElseThrow().notes());
        } else if (names.isEmpty()) {
            List<String> unlisted = file.unlisted().stream()
                    .map(path -> host.shown(path.toString()))
                    .toList();
            if (!unlisted.isEmpty()) {
                host.say("nonet: in no entry of " + file.name() + ", and so tried only with --changed: "
                        + Phrases.some(unlisted));
            }
        }
        if (shard != null) {
            int all = jobs.size();
            jobs = Shard.parse(shard)
                    .orElseThrow(() -> wrong(
                            "--shard: expected the number of this machine, counted from 1, and the number of all, such as 2/4, found '"
                                    + shard + "'"))
                    .of(jobs);
            notes.add("Shard " + shard + " has " + jobs.size() + " of " + HumanText.count(all, "job") + ".");
        }
        return new Repository(
                host,
                frontend,
                file,
                topology,
                given,
                jobs,
                changed,
                revision != null,
                Hidden.of(DeclaredSecrets.of(file, host.environment())),
                notes,
                isDryRun,
                renders || !isDryRun);
    }
}
