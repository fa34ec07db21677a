package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.pipeline.internal.host.Sources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the job files that {@code nonet.yaml} once had, that still exist, and that it now neither has nor excludes.
 *
 * <p>Only the history tells them from deleted jobs, and from files that it never had. So this goes back from the working tree, commit by
 * commit, to the one that added {@code nonet.yaml}.
 *
 * <p>A file drops out if it was moved or renamed, if its entry was removed or its pattern no longer matches it, if it is too damaged for
 * a pattern to take it for a job, or if a sparse checkout or a submodule lacks it. A moved file is recognised by its job's name, and
 * within one commit also by its file name or by half of its lines. A file that Git ignores, or that another {@code nonet.yaml} above it
 * has, does not count.
 *
 * <p>A shallow clone shows only the moves in its own commits. An older move fails if it has left a pattern without files, or an entry
 * whose name fits the file. Other moved files cannot be told from those that were never listed, and only get a warning.
 */
public final class DroppedJobs {
    /** How many old versions are read of a file that is no job now. Most such files never were. */
    private static final int MOST_VERSIONS = 5;

    private final JobsFile file;
    private final Changes changes;
    private final Set<Path> listed;
    private final List<Commit> history;
    private final Map<Path, String> reasons = new TreeMap<>();

    /** The job files that a search finds or the history has added, in an entry or not. */
    private final Map<Path, JobText> present = new TreeMap<>();
    /** The files that did not exist before the commit at hand. */
    private final Set<Path> younger = new HashSet<>();

    private final Map<Path, Integer> versionsRead = new HashMap<>();
    private final Map<Path, List<Listing>> otherListings = new HashMap<>();

    private DroppedJobs(JobsFile file, Changes changes) {
        this.file = file;
        this.changes = changes;
        this.listed = file.jobFiles();
        this.history = changes.history();
    }

    /**
     * An entry for each, with what has happened and what to do.
     *
     * @param onlyChanged whether the run needs only the changed files in its checkout
     */
    public static Map<JobEntry, String> of(JobsFile file, Changes changes, boolean onlyChanged) {
        DroppedJobs search = new DroppedJobs(file, changes);
        Listing now = search.listing(InputFile.text(file.path())).orElseThrow();
        search.followHistory(now);
        if (new RemovedFiles(file.folder()).mayBeIncomplete()) {
            search.followEmptyEntries();
        }
        changes.notCheckedOut().stream()
                .filter(path -> (!onlyChanged || changes.has(path)) && search.hasJobs(path, now))
                .forEach(path -> search.reasons.put(
                        path,
                        file.shown(path) + " is in the repository, but not in this checkout."
                                + "\nWhat to do: Check it out, or exclude it, with a reason."));
        Map<JobEntry, String> found = new LinkedHashMap<>();
        search.reasons.forEach((path, why) ->
                found.put(file.defaults().as("./" + file.shown(path), List.of(path)), why));
        return found;
    }

    private Optional<Listing> listing(String text) {
        return Listing.of(text, file.folder(), file.keys());
    }

    private void followHistory(Listing now) {
        List<Commit> commits = history.stream()
                .takeWhile(commit -> !commit.added().contains(file.path()))
                .toList();
        Stream.of(
                        file.unlisted().stream(),
                        changes.inHiddenFolders().stream(),
                        commits.stream().flatMap(commit -> commit.added().stream()))
                .flatMap(paths -> paths)
                .distinct()
                .filter(JobSearch::isJobUnderAnyName)
                .forEach(path -> present.put(path, JobText.of(path, Sources.text(path))));
        boolean mayHaveMoved = present.keySet().stream().anyMatch(this::isOutside);
        Listing before = now;
        for (Commit commit : commits) {
            younger.removeAll(commit.files());
            younger.addAll(commit.added());
            if (commit.files().contains(file.path())) {
                before = listing(commit.textBefore(file.path())).orElse(before);
                findUnlisted(before);
            }
            for (Path path : commit.files()) {
                if (commit.added().contains(path)
                        || (listed.contains(path) && Files.exists(path))
                        || !before.has(path)) {
                    continue;
                }
                if (Files.exists(path)) {
                    findDamaged(commit, path);
                } else if (mayHaveMoved
                        && (before.files().contains(path) || isWorthReading(commit, path))
                        && versionsRead.putIfAbsent(path, 1) == null) {
                    findMoved(commit, path, before);
                }
            }
        }
    }

    /** An entry was removed, or a pattern narrowed. */
    private void findUnlisted(Listing before) {
        Stream.concat(present.keySet().stream(), before.files().stream())
                .filter(path -> !younger.contains(path) && before.has(path) && isOutside(path))
                .filter(path -> JobSearch.isJobFile(path, true))
                .forEach(path -> drop(path, "An earlier version of " + file.name() + " had it."));
    }

    /** Each old text costs a process, and a pattern may match a whole repository of source code. */
    private boolean isWorthReading(Commit commit, Path path) {
        return String.valueOf(path.getFileName()).matches("(?is).*\\b(nomad|nmd|hcl2?|job)\\b.*")
                || commit.added().stream().anyMatch(one -> present.containsKey(one) && isOutside(one))
                || (commit.parent().equals(changes.base())
                        && !JobSearch.withoutEndings(path.toString()).equals(path.toString()));
    }

    /** It may also have become a part of another job. */
    private void findDamaged(Commit commit, Path path) {
        String name = file.shown(path);
        if (isWorthReading(commit, path)
                && versionsRead.merge(path, 1, Integer::sum) <= MOST_VERSIONS
                && !JobSearch.isJobFile(path, true)
                && JobSearch.looksLikeJob(name, commit.textBefore(path))
                && file.jobs().stream().noneMatch(new ChangedInputs(file, Set.of(path))::feed)) {
            drop(path, "It no longer looks like a job, so patterns pass over it.");
        }
    }

    private void findMoved(Commit commit, Path gone, Listing before) {
        String text = commit.textBefore(gone);
        if (!before.files().contains(gone) && !JobSearch.looksLikeJob(gone.toString(), text)) {
            return;
        }
        JobText old = JobText.of(gone, text);
        present.values().stream()
                .filter(other -> mayHaveBecome(old, other, commit))
                .max(Comparator.comparingDouble(old::likeness).thenComparing(other -> !isOutside(other.path())))
                .ifPresent(moved -> drop(moved.path(), "It was " + file.shown(gone) + " before."));
    }

    /** A file that existed beside the old one is another job, such as that of another environment, unless it is a later copy. */
    private boolean mayHaveBecome(JobText old, JobText other, Commit deletion) {
        if (!younger.contains(other.path())) {
            return other.lines().equals(old.lines()) && isOutside(other.path()) && age(other.path()) < age(old.path());
        }
        return other.hasJobOf(old) || (deletion.added().contains(other.path()) && other.resembles(old));
    }

    /** Returns a path's age in commits. */
    private long age(Path path) {
        return history.stream()
                .takeWhile(commit -> !commit.added().contains(path))
                .count();
    }

    /** An entry may have lost its files before the first commit of a shallow clone. Then only names tell where they are. */
    private void followEmptyEntries() {
        Set<Path> known =
                history.stream().flatMap(commit -> commit.files().stream()).collect(Collectors.toSet());
        boolean hasNoJob = listed.stream().noneMatch(Files::exists);
        for (JobsFile.EmptyPattern pattern : file.emptyPatterns()) {
            FilePattern files = new FilePattern(file.folder(), pattern.text());
            if (known.stream().noneMatch(path -> files.matches(path) && !Files.exists(path))) {
                suspect(pattern.text(), pattern.line(), any -> true);
            }
        }
        for (JobEntry job : file.jobs()) {
            for (Path path : job.files()) {
                if (!Files.exists(path) && !known.contains(path)) {
                    List<String> names =
                            List.of(job.name(), JobText.of(path, "").stem());
                    suspect(
                            file.shown(path),
                            job.line(),
                            other -> hasNoJob || names.contains(other.stem()) || names.contains(other.job()));
                }
            }
        }
    }

    private void suspect(String lost, int line, Predicate<JobText> which) {
        present.values().stream()
                .filter(other -> other.path().startsWith(file.folder()) && which.test(other))
                .forEach(other -> drop(
                        other.path(),
                        "It may have been " + lost
                                + ", which is gone; a shallow clone cannot tell. If that was deleted, remove it from "
                                + file.name() + ":" + line + "."));
    }

    /** @param absent a file or a submodule, whose content is not known */
    private boolean hasJobs(Path absent, Listing now) {
        if (file.excludes(absent)) {
            return false;
        }
        return now.files().stream().anyMatch(path -> path.startsWith(absent))
                || now.patterns().stream().anyMatch(pattern -> pattern.start.startsWith(absent))
                || (now.has(absent)
                        && JobSearch.looksLikeJob(
                                absent.toString(), history.get(0).textBefore(absent)));
    }

    private void drop(Path path, String why) {
        if (!reasons.containsKey(path) && isOutside(path) && !changes.ignores(path)) {
            reasons.put(
                    path,
                    file.shown(path) + " is in no entry of " + file.name() + ", and was not checked. " + why
                            + "\nWhat to do: Add it to an entry. If nobody deploys it, delete it, or exclude it, with a reason.");
        }
    }

    /** A repository may have several files {@code nonet.yaml}, between which jobs move. */
    private boolean isOutside(Path path) {
        return !listed.contains(path)
                && !file.excludes(path)
                && Stream.iterate(path.getParent(), Objects::nonNull, Path::getParent)
                        .filter(folder -> folder.startsWith(history.get(0).git().folder()))
                        .flatMap(folder -> otherListings.computeIfAbsent(folder, this::othersIn).stream())
                        .noneMatch(other -> other.has(path));
    }

    private List<Listing> othersIn(Path folder) {
        return TopologyChoice.defaultFiles(folder).stream()
                .filter(other -> !other.equals(file.path()))
                .flatMap(other -> Listing.of(InputFile.textOrNothing(other), folder, file.keys()).stream())
                .toList();
    }
}
