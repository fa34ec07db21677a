package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.pipeline.internal.request.InputKeys;
import io.nonet.pipeline.internal.terraform.TerraformCode;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFileException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the jobs that changes may affect: by their files, by the files that they read, and by their lines in {@code nonet.yaml}. */
public final class ChangedJobs {
    private final JobsFile file;
    private final Changes changes;
    private final Set<Path> changed;
    private final ChangedInputs inputs;

    /** Empty if there was none, or it was wrong. Then no job has passed with it. */
    private final Optional<JobsFile> old;

    private @Nullable TerraformCode terraform;

    public ChangedJobs(JobsFile file, Changes changes) {
        this.file = file;
        this.changes = changes;
        this.changed = changes.files().stream()
                .filter(one -> !file.excludes(one))
                .collect(Collectors.toCollection(TreeSet::new));
        this.inputs = new ChangedInputs(file, changed);
        this.old = readOld();
    }

    private Optional<JobsFile> readOld() {
        try {
            return inputs.isChanged(file.path()) ? changes.oldText(file.path()).map(file::withText) : Optional.of(file);
        } catch (WrongFileException e) {
            return Optional.empty();
        }
    }

    public Changes changes() {
        return changes;
    }

    public synchronized TerraformCode terraform() {
        if (terraform == null) {
            terraform = new TerraformCode(new Sources(file.folder()));
        }
        return terraform;
    }

    /** Returns the affected ones among these jobs of the file, which may have got more settings. */
    public List<JobEntry> among(List<JobEntry> jobs) {
        Set<String> asBefore = describedAsBefore();
        return jobs.stream()
                .filter(job ->
                        !asBefore.contains(job.name()) || hasChangedFiles(job) || !canBeRead(job) || hasLostAFile(job))
                .toList();
    }

    /**
     * The files of an entry that were deleted, by these changes or before. A path that the changes have added to it is a mistake, and a
     * file that Git ignores should have been generated.
     */
    public List<Path> removedFiles(JobEntry job) {
        RemovedFiles removed = new RemovedFiles(file.folder());
        return job.files().stream()
                .filter(path -> !Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !changes.ignores(path))
                .filter(path -> changes.has(path)
                        || (old.filter(former -> former.jobs().stream()
                                                .anyMatch(one -> one.files().contains(path)))
                                        .isPresent()
                                && (removed.mayBeIncomplete() || removed.include(path))))
                .toList();
    }

    /** Throws for a pattern without files that the changes have added: it cannot have lost them. */
    public void refuseNewEmptyPatterns() {
        file.refuseEmptyPatternsUnless(text -> old.stream()
                .flatMap(former -> former.emptyPatterns().stream())
                .anyMatch(pattern -> pattern.text().equals(text)));
    }

    private boolean hasLostAFile(JobEntry job) {
        return before(job).stream()
                .flatMap(former -> former.files().stream())
                .anyMatch(path -> !job.files().contains(path) && changed.contains(path));
    }

    /** Whether a job's files can be read. If not, nobody knows what it reads, and its own result says what is wrong. */
    private static boolean canBeRead(JobEntry job) {
        try {
            job.files().forEach(InputFile::text);
            return true;
        } catch (WrongFileException e) {
            return false;
        }
    }

    /** Whether one of its files has changed, or one that it reads. */
    public boolean hasChangedFiles(JobEntry job) {
        return inputs.feed(job);
    }

    /** Whether its entry has other files, settings or another command than before. */
    public boolean hasChangedSettings(JobEntry job) {
        return file.jobs().stream()
                .filter(own -> own.name().equals(job.name()))
                .anyMatch(own -> before(own)
                        .filter(former -> !former.inputs().equals(own.inputs()))
                        .isPresent());
    }

    /** Returns its entry before the changes, also under another name; empty if it had none. */
    public Optional<JobEntry> before(JobEntry job) {
        List<JobEntry> entries = old.map(JobsFile::jobs).orElse(List.of());
        Set<String> names = file.jobs().stream().map(JobEntry::name).collect(Collectors.toSet());
        List<Path> formerFiles = job.files().stream().map(changes::former).toList();
        return Stream.concat(
                        entries.stream().filter(one -> one.name().equals(job.name())),
                        entries.stream()
                                .filter(one -> !names.contains(one.name())
                                        && one.files().equals(formerFiles)))
                .findFirst();
    }

    /** Jobs for what has changed and is in no entry: job files, the files that those read, and other values of a job. */
    public List<JobEntry> unlisted() {
        Set<Path> listed = file.jobFiles();
        List<Path> loose = changed.stream()
                .filter(one -> one.startsWith(file.folder())
                        && !one.startsWith(file.folder().resolve("runs")))
                .filter(one -> !listed.contains(one) && Files.exists(one, LinkOption.NOFOLLOW_LINKS))
                .toList();
        Stream<Path> hidden = changes.inHiddenFolders().stream()
                .filter(one -> one.startsWith(file.folder()) && !listed.contains(one) && !file.excludes(one))
                .filter(one -> JobSearch.isJobFile(one, true));
        List<JobEntry> others = Stream.of(
                        file.unlisted().stream(), hidden, loose.stream().filter(this::isOrWasAJob))
                .flatMap(some -> some)
                .distinct()
                .map(this::withDefaults)
                .toList();
        List<JobEntry> found =
                new ArrayList<>(others.stream().filter(this::needsAJobOfItsOwn).toList());
        List<JobEntry> all =
                Stream.concat(file.jobs().stream(), others.stream()).toList();
        VariableFiles variables = new VariableFiles(all, changes);
        loose.forEach(path -> variables.jobWith(path, file.shown(path)).ifPresent(found::add));
        found.addAll(new OtherEnvironments(file, changes).jobs(new Sources(file.folder()).files));
        TerraformVariants variants = new TerraformVariants(file, inputs, terraform());
        all.forEach(job -> found.addAll(variants.of(job)));
        return found;
    }

    /** Nomad refuses values for a job that has no variables, so nobody gives it those. */
    private JobEntry withDefaults(Path path) {
        JobEntry job = file.defaults().as("./" + file.shown(path), List.of(path));
        return HclOutline.variables(InputFile.textOrNothing(path)).isEmpty()
                ? job.with(List.of(Setting.of(InputKeys.VAR, List.of()), Setting.of(InputKeys.VAR_FILE, List.of())))
                : job;
    }

    /** A part of a template is checked with the job that {@code reads} it. What all jobs read does not count. */
    private boolean needsAJobOfItsOwn(JobEntry job) {
        JobEntry bare = new JobEntry(
                job.name(), job.line(), job.files(), Optional.empty(), List.of(), List.of(), Settings.NONE);
        Path path = job.files().get(0);
        return inputs.feed(bare)
                && (JobSearch.isJobFile(path, true)
                        || file.jobs().stream()
                                .flatMap(one -> one.reads().stream())
                                .noneMatch(read -> new FilePattern(file.folder(), read).matches(path)));
    }

    private boolean isOrWasAJob(Path path) {
        return JobSearch.isJobFile(path, true) || wasAJob(path);
    }

    private boolean wasAJob(Path path) {
        String name = String.valueOf(path.getFileName());
        // The first spares Git the files that are no jobs by their names.
        return JobSearch.looksLikeJob(name, "job \"any\" {\n  task \"any\" {}\n}\n")
                && changes.oldText(path)
                        .filter(text -> JobSearch.looksLikeJob(name, text))
                        .isPresent();
    }

    /** The changes that no job checks, in sentences. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (Exclusion excluded : file.exclusions()) {
            names(changes.files().stream().filter(excluded::has))
                    .ifPresent(
                            names -> notes.add("Changed, but excluded: " + names + ". Reason: " + excluded.reason()));
        }
        names(changed.stream().filter(one -> one.startsWith(file.folder()) && !Files.exists(one) && wasAJob(one)))
                .ifPresent(names -> notes.add("Removed job files: " + names + "."));
        return notes;
    }

    private Optional<String> names(Stream<Path> files) {
        return files.map(file::shown).reduce((some, more) -> some + ", " + more);
    }

    /** The names of the jobs whose entries and whose cluster are the same in both versions of the file. */
    private Set<String> describedAsBefore() {
        if (old.isEmpty() || !hasTheSameCluster()) {
            return Set.of();
        }
        Set<List<Object>> before =
                old.get().jobs().stream().map(JobEntry::meaning).collect(Collectors.toSet());
        return file.jobs().stream()
                .filter(job -> before.contains(job.meaning()))
                .map(JobEntry::name)
                .collect(Collectors.toSet());
    }

    private boolean hasTheSameCluster() {
        List<Path> configuration = new ArrayList<>();
        Topology topology = ChangedInputs.topology(InputFile.text(file.path()), file.folder(), configuration::add);
        try {
            return configuration.stream().noneMatch(inputs::isChanged)
                    && (!inputs.isChanged(file.path())
                            || ChangedInputs.topology(
                                            changes.oldText(file.path()).orElse(""), file.folder(), any -> {})
                                    .equals(topology));
        } catch (TopologyFileException | TopologyException e) {
            return false;
        }
    }
}
