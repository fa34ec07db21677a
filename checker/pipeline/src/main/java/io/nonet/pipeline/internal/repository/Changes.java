package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.Utf8;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.trial.internal.git.Git;
import io.nonet.trial.internal.git.Git.Answer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files in which a Git working tree differs from its merge base with a revision. Files that Git does not track yet count, too. */
public final class Changes {
    private static final Pattern HUNK = Pattern.compile("@@ -\\S+ \\+(\\d+)");
    private static final Pattern NO_SETTING = Pattern.compile("[+-]\\s*(#.*|//.*)?\\s*");

    private static final int MOST_COMMITS = 5000;

    private final Git git;
    private final String base;
    private final Set<Path> files = new LinkedHashSet<>();

    /** The files that the base does not have. */
    private final Set<Path> added = new HashSet<>();

    /** The old paths of moved files, by their new ones. */
    private final Map<Path, Path> moved = new HashMap<>();

    private Changes(Git git, String base) {
        this.git = git;
        this.base = base;
        added.addAll(paths(git.run("ls-files", "--others", "--exclude-standard", "-z")));
        files.addAll(paths(diff("--name-only", "--no-renames", "--diff-filter=a")));
        added.removeAll(files);
        added.addAll(paths(diff("--name-only", "--no-renames", "--diff-filter=A")));
        files.addAll(added);
        // Each is a status and two paths.
        List<Path> renames = paths(diff("--name-status", "--find-renames", "--diff-filter=R"));
        for (int i = 2; i < renames.size(); i += 3) {
            moved.put(renames.get(i), renames.get(i - 1));
        }
    }

    private Answer diff(String format, String renames, String filter) {
        return git.run("diff", format, renames, filter, "--no-relative", "-z", base, "--");
    }

    private List<Path> paths(Answer names) {
        List<Path> paths = new ArrayList<>();
        if (!names.hasSucceeded()) {
            throw new JobFileException("--changed: Git cannot list the changed files: " + names.complaint());
        }
        for (String name : names.output().split("\0", -1)) {
            path(name).ifPresent(paths::add);
        }
        return paths;
    }

    private Optional<Path> path(String name) {
        try {
            return name.isEmpty() ? Optional.empty() : Optional.of(git.folder().resolve(name));
        } catch (InvalidPathException e) {
            // This computer's locale cannot spell it, so no job can name it.
            return Optional.empty();
        }
    }

    /** These changes, and then the commits before them, the newest first. A merged branch counts as one. */
    List<Commit> history() {
        Answer log = git.run(
                "-c",
                "log.showRoot=false",
                "-c",
                "log.diffMerges=first-parent",
                "log",
                "--first-parent",
                "-m",
                "--max-count=" + MOST_COMMITS,
                "--no-renames",
                "--no-show-signature",
                "--name-status",
                "--format=%x00%H",
                "-z",
                base,
                "--");
        if (!log.hasSucceeded()) {
            throw new JobFileException("Git cannot list the commits: " + log.complaint());
        }
        List<Commit> commits = new ArrayList<>(List.of(new Commit(git, base, files, added)));
        for (String commit : log.output().split("\0\0", -1)) {
            // Its hash, and then a status and a path for each file.
            String[] words = commit.replaceFirst("^\0", "").split("\0", -1);
            Set<Path> touched = new HashSet<>();
            Set<Path> created = new HashSet<>();
            for (int i = 2; i < words.length; i += 2) {
                path(words[i]).ifPresent(touched::add);
                if (words[i - 1].endsWith("A")) {
                    path(words[i]).ifPresent(created::add);
                }
            }
            commits.add(new Commit(git, words[0] + "^", touched, created));
        }
        return commits;
    }

    /** The files that a sparse checkout leaves out, and the submodules that were not fetched. */
    List<Path> notCheckedOut() {
        List<Path> absent = new ArrayList<>();
        for (String entry : git.run("ls-files", "-t", "--stage", "-z").output().split("\0", -1)) {
            boolean isSubmodule = entry.startsWith("160000", 2);
            if (isSubmodule || entry.startsWith("S")) {
                path(entry.substring(entry.indexOf('\t') + 1))
                        .filter(file -> !Files.exists(isSubmodule ? file.resolve(".git") : file))
                        .ifPresent(absent::add);
            }
        }
        return absent;
    }

    /**
     * Asks Git. A shallow clone may have no common commit; then all differences from the revision itself count.
     *
     * @throws JobFileException if the folder is in no repository, or that lacks the revision
     */
    public static Changes since(Path folder, String revision) {
        Git git = new Git(GitFolder.root(folder), Map.of("GIT_LITERAL_PATHSPECS", "1", "GIT_OPTIONAL_LOCKS", "0"));
        Answer found = git.run("rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}");
        String commit = found.line()
                .orElseThrow(() -> new JobFileException("--changed: expected a revision in the Git repository of "
                        + folder + ", found none for '" + revision + "'. "
                        + (found.complaint().isEmpty()
                                ? "A shallow clone, as in CI, may first need git fetch."
                                : "Git says: " + found.complaint())));
        return new Changes(git, git.run("merge-base", commit, "HEAD").line().orElse(commit));
    }

    /** Returns the changes that are not committed; empty if Git cannot tell. */
    public static Optional<Changes> uncommitted(Path folder) {
        try {
            return Optional.of(since(folder, "HEAD"));
        } catch (JobFileException e) {
            return Optional.empty();
        }
    }

    /** Absolute; also those that were removed. A submodule is one entry. */
    Set<Path> files() {
        return files;
    }

    /** The commit with which the working tree is compared. */
    public String base() {
        return base;
    }

    /** Where a file was in the base, if Git can tell that it has moved; else where it is. */
    public Path former(Path file) {
        return moved.getOrDefault(file, file);
    }

    /** The files of the repository in hidden folders, which a search passes over. */
    List<Path> inHiddenFolders() {
        return paths(git.run("ls-files", "-z")).stream()
                .filter(file -> ("/" + git.folder().relativize(file)).contains("/."))
                .toList();
    }

    public boolean has(Path file) {
        return files.contains(file);
    }

    /** A file that a job file names in {@code file()}, and that is gone. Empty if the job may expect that. */
    public Optional<Path> removedButReadBy(Path job, FileScope scope) {
        String text = HclLexer.withoutComments(InputFile.textOrNothing(job));
        List<String> read = text.matches("(?s).*\\b(fileexists|try|can)\\(.*") ? List.of() : ReadFiles.of(text);
        return read.stream()
                .map(scope::bindings)
                .filter(bindings -> bindings.stream().noneMatch(Files::exists))
                .flatMap(List::stream)
                .filter(gone -> JobsFile.namesOf(gone).stream().anyMatch(files::contains))
                .findFirst();
    }

    /** Whether a file of the base runs Nomad with its old parser. */
    public boolean baseUsesHcl1() {
        return git.run("grep", "--quiet", "-I", "-E", "-e", "nomad .* --?hcl1|^ *hcl1 *= *true", base, "--")
                .hasSucceeded();
    }

    /** Whether Git keeps a file out of the repository, as one with secrets. */
    public boolean ignores(Path file) {
        return new Git(git.folder(), Map.of())
                .run("check-ignore", "--quiet", "--", file.toString())
                .hasSucceeded();
    }

    /** Empty if that commit does not have the file. */
    public Optional<String> oldText(Path file) {
        if (added.contains(file)) {
            return Optional.empty();
        }
        Answer old = git.run("cat-file", "blob", base + ":" + git.folder().relativize(file));
        return Optional.of(Utf8.withoutMark(old.output())).filter(any -> old.hasSucceeded());
    }

    /** The lines of a file that were changed, or that follow removed ones. White space and comments do not count, nor does a new file. */
    public List<Integer> lines(Path file) {
        if (!files.contains(file) || oldText(file).isEmpty()) {
            return List.of();
        }
        String diff = git.run(
                        "diff",
                        "--no-ext-diff",
                        "--no-textconv",
                        "--no-color",
                        "--ignore-all-space",
                        "--unified=1",
                        base,
                        "--",
                        file.toString())
                .output();
        Set<Integer> changed = new TreeSet<>();
        int next = 0;
        for (String line : diff.split("\n", -1)) {
            Matcher hunk = HUNK.matcher(line);
            if (hunk.lookingAt()) {
                next = Math.max(1, Integer.parseInt(hunk.group(1)));
            } else if (next > 0 && !line.startsWith("\\")) {
                if (line.matches("(?s)[+-].*") && !NO_SETTING.matcher(line).matches()) {
                    changed.add(next);
                }
                next += line.startsWith("-") ? 0 : 1;
            }
        }
        return List.copyOf(changed);
    }
}
