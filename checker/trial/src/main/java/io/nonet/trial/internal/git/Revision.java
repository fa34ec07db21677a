package io.nonet.trial.internal.git;

import static java.util.Objects.requireNonNull;

import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.git.Git.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies files as they were in a revision of their Git repository. It uses an index of its own, so the user's working tree, index and refs
 * stay as they are.
 */
final class Revision {
    private final String name;
    private final Path copies;
    private int exports;

    /**
     * A revision, which may be in several repositories.
     *
     * @param name anything that Git takes for a commit, such as {@code HEAD~1}
     * @param copies an empty folder, which the caller removes
     */
    Revision(String name, Path copies) {
        this.name = name;
        this.copies = copies;
    }

    /**
     * Checks that the repository of a file has it.
     *
     * @throws JobFileException if not, or if there is no repository
     */
    void requireFor(Path file) throws IOException {
        Answer commit = git(folderOf(file), "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}");
        if (!commit.hasSucceeded()) {
            throw new JobFileException("--from: expected a job file, or a revision in the Git repository of " + file
                    + ", found neither for '" + name + "'."
                    + (commit.complaint().isEmpty()
                            ? " A shallow clone, as in CI, may first need git fetch."
                            : " Git says: " + commit.complaint()));
        }
    }

    /**
     * Copies a file. Empty if the revision does not have it.
     *
     * @param withAll whether to copy the rest of the repository, too
     */
    Optional<Path> copy(Path file, boolean withAll) throws IOException {
        Path folder = folderOf(file);
        String fileName = String.valueOf(file.toRealPath().getFileName());
        if (!git(folder, "cat-file", "-e", "--end-of-options", name + ":./" + fileName)
                .hasSucceeded()) {
            return Optional.empty();
        }
        Path root = withAll ? copyAll(folder) : checkOut(folder, "./" + fileName);
        return Optional.of(
                root.resolve(require(git(folder, "rev-parse", "--show-prefix"))).resolve(fileName));
    }

    /** Copies the repository that a folder is in, and returns the root of the copy. */
    Path copyAll(Path folder) throws IOException {
        return checkOut(folder.resolve(require(git(folder, "rev-parse", "--show-cdup"))), "--all");
    }

    /** Git takes the name of a file from the current folder, and writes it by its path in the repository. */
    private Path checkOut(Path folder, String files) throws IOException {
        Path target = Files.createDirectory(copies.resolve(Integer.toString(++exports)));
        require(git(folder, "read-tree", "--no-sparse-checkout", "--end-of-options", name));
        require(git(folder, "checkout-index", "--prefix=" + target + "/", files));
        return target;
    }

    /** The root of the repository for a result of {@link #copy}. */
    Path rootOf(Path copy) {
        return copies.resolve(copies.relativize(copy).getName(0));
    }

    private static Path folderOf(Path file) throws IOException {
        return requireNonNull(file.toRealPath().getParent());
    }

    private String require(Answer answer) {
        if (!answer.hasSucceeded()) {
            throw new JobFileException(
                    "--from: Git cannot copy the files of revision " + name + ": " + answer.complaint());
        }
        return answer.line().orElseThrow();
    }

    private Answer git(Path folder, String... arguments) {
        // A split index would put a file into the user's repository.
        return new Git(folder, Map.of("GIT_INDEX_FILE", copies.resolve("index").toString()))
                .run(Stream.concat(Stream.of("-c", "core.splitIndex=false"), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
