package io.nonet.pipeline.internal.read;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.repository.ChangedJobs;
import io.nonet.pipeline.internal.repository.Changes;
import io.nonet.pipeline.internal.repository.DeclaredSecrets;
import io.nonet.pipeline.internal.repository.DroppedJobs;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.repository.Shard;
import io.nonet.pipeline.internal.request.RequestReader;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.round.Phrases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses among the jobs of {@code nonet.yaml}.
 *
 * @param names of jobs; none for all
 * @param revision since which they must have changed
 * @param renders whether even a dry run runs render commands
 */
public record JobFilter(
        List<String> names, Optional<String> revision, Optional<Shard> shard, boolean isDryRun, boolean renders) {
    public JobFilter {
        names = List.copyOf(names);
    }

    /** The jobs as the file lists them, whatever has changed in the repository. Otherwise as {@link #choose}. */
    public Repository chooseListed(
            Host host, Frontend frontend, JobsFile file, TopologyChoice topology, Settings given) {
        return new Repository(
                host,
                frontend,
                file,
                topology,
                given,
                listed(file, given),
                Map.of(),
                Optional.empty(),
                false,
                Hidden.of(DeclaredSecrets.of(file, host.environment())),
                List.of(),
                isDryRun,
                renders);
    }

    private List<JobEntry> listed(JobsFile file, Settings given) {
        return file.jobs().stream()
                .filter(job -> names.isEmpty() || names.contains(job.name()))
                .map(job -> job.with(given.all()))
                .toList();
    }

    /** The jobs to try, with the given settings on top of their own. The host must be in the file's folder. */
    public Repository choose(Host host, Frontend frontend, JobsFile file, TopologyChoice topology, Settings given) {
        var _ = topology.inFile();
        Repository.requireValid(file, new RequestReader(host, frontend));
        List<JobEntry> jobs = listed(file, given);
        List<String> notes = new ArrayList<>();
        Optional<ChangedJobs> changed = revision.map(base -> Changes.since(file.folder(), base))
                .or(() -> Changes.uncommitted(file.folder()))
                .map(changes -> new ChangedJobs(file, changes));
        changed.ifPresent(ChangedJobs::refuseNewEmptyPatterns);
        Map<JobEntry, String> dropped = changed.isPresent() && names.isEmpty()
                ? DroppedJobs.of(file, changed.get().changes(), revision.isPresent())
                : Map.of();
        List<Path> droppedFiles =
                dropped.keySet().stream().flatMap(job -> job.files().stream()).toList();
        if (changed.isPresent() && names.isEmpty()) {
            file.emptyPatterns()
                    .forEach(pattern -> notes.add("No job file matches " + pattern.text()
                            + ". Correct it, or remove it from " + file.name() + ":" + pattern.line() + "."));
            List<JobEntry> left = new ArrayList<>();
            for (JobEntry job : jobs) {
                List<Path> removed = changed.get().removedFiles(job);
                removed.forEach(path -> notes.add("Not tried, since the repository no longer has it: "
                        + host.shown(path.toString()) + ". Remove it from " + file.name() + ":" + job.line() + "."));
                List<Path> files = job.files().stream()
                        .filter(path -> !removed.contains(path))
                        .toList();
                if (!files.isEmpty()) {
                    left.add(job.as(job.name(), files));
                }
            }
            jobs = left;
        }
        if (revision.isPresent()) {
            List<JobEntry> unlisted = names.isEmpty()
                    ? changed.orElseThrow().unlisted().stream()
                            .filter(job -> !droppedFiles.containsAll(job.files()))
                            .toList()
                    : List.of();
            int all = jobs.size() + unlisted.size();
            jobs = Stream.concat(
                            changed.orElseThrow().among(jobs).stream(),
                            unlisted.stream().map(job -> job.with(given.all())))
                    .toList();
            notes.add("Changed since " + revision.get().replaceFirst("^([0-9a-f]{12})[0-9a-f]{28,}$", "$1") + ": "
                    + jobs.size() + " of " + MessageText.count(all, "job") + ".");
            if (!unlisted.isEmpty()) {
                notes.add("In no entry of " + file.name() + ", and tried all the same: "
                        + Phrases.some(unlisted.stream().map(JobEntry::name).toList())
                        + ". For other settings give them entries, or exclude them.");
            }
            notes.addAll(changed.orElseThrow().notes());
        } else if (names.isEmpty()) {
            List<String> unlisted = file.unlisted().stream()
                    .filter(path -> !droppedFiles.contains(path))
                    .map(path -> host.shown(path.toString()))
                    .toList();
            if (!unlisted.isEmpty()) {
                host.say("nonet: in no entry of " + file.name() + ", and so tried only with --changed: "
                        + Phrases.some(unlisted));
            }
        }
        if (shard.isPresent()) {
            int all = jobs.size();
            jobs = shard.get().of(jobs);
            notes.add("Shard " + shard.get().number() + "/" + shard.get().count() + " has " + jobs.size() + " of "
                    + MessageText.count(all, "job") + ".");
        }
        return new Repository(
                host,
                frontend,
                file,
                topology,
                given,
                // Each shard reports these.
                Stream.concat(jobs.stream(), dropped.keySet().stream()).toList(),
                dropped,
                changed,
                revision.isPresent(),
                Hidden.of(DeclaredSecrets.of(file, host.environment())),
                notes,
                isDryRun,
                renders || !isDryRun);
    }
}
