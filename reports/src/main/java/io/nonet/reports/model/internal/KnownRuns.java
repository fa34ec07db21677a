package io.nonet.reports.model.internal;

import io.nonet.observe.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the runs in a folder.
 *
 * @param folder if it is missing, there are no runs
 */
public record KnownRuns(Path folder) {
    /** The name of the run that began last. */
    public static final String LATEST = "latest";

    private static final String RUN_FILE = "run.json";
    private static final int MAX_LISTED = 20;

    /**
     * Finds the run file of a run.
     *
     * @param run the run's id, {@code latest}, or the path of a run's folder or of a run file
     * @throws UnknownRunException if there is no such run; the message lists the known ones
     * @throws UnusableFolderException if the known runs can't be listed
     */
    public Path find(String run) {
        List<Path> candidates = run.equals(LATEST) ? latest().stream().toList() : candidates(run);
        return candidates.stream()
                .map(found -> Files.isDirectory(found) ? found.resolve(RUN_FILE) : found)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> unknown(
                        run, candidates.stream().filter(Files::isDirectory).findFirst()));
    }

    /** The run files of all runs that began at this time or later, oldest first. */
    public List<Path> since(String time) {
        return ids().stream()
                .filter(id -> id.compareTo(time) >= 0)
                .map(id -> folder.resolve(id).resolve(RUN_FILE))
                .toList();
    }

    /**
     * The ids of all runs, oldest first; an id begins with the time of its run.
     *
     * @throws UnusableFolderException if the folder can't be read
     */
    public List<String> ids() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(folder)) {
            return found.filter(each -> !Files.isSymbolicLink(each) && Files.isRegularFile(each.resolve(RUN_FILE)))
                    .map(each -> String.valueOf(each.getFileName()))
                    .filter(id -> !id.equals(LATEST))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            String remedy = "Check the permissions of the folder, or give the path of a run.json.";
            throw new UnusableFolderException("The runs in " + folder + " can't be listed", remedy, e);
        }
    }

    /** The target of the link {@code latest}; without such a link, the run with the last id. */
    private Optional<Path> latest() {
        return RunFolder.latest(folder)
                .or(() -> ids().stream().reduce((earlier, later) -> later).map(folder::resolve));
    }

    private List<Path> candidates(String run) {
        try {
            return List.of(folder.resolve(run), Path.of(run));
        } catch (InvalidPathException e) {
            return List.of();
        }
    }

    private UnknownRunException unknown(String run, Optional<Path> emptyFolder) {
        String problem = emptyFolder
                .map(found -> "The run " + run + " in " + found + " has no " + RUN_FILE
                        + ": it ended before it recorded anything, or the file was deleted")
                .orElse("There is no run " + run);
        String where = emptyFolder.isPresent() || run.equals(LATEST) ? "" : ", nor such a file or folder";
        List<String> newestFirst =
                ids().stream().sorted(Comparator.reverseOrder()).toList();
        if (newestFirst.isEmpty()) {
            return new UnknownRunException(
                    problem + where + ", and no other in " + folder
                            + ".\n  What to do: start one, for example with nonet scenario run, or give the path of a run.json.");
        }
        int more = newestFirst.size() - MAX_LISTED;
        return new UnknownRunException(problem + (emptyFolder.isPresent() ? "" : " in " + folder) + where
                + ".\n  Known runs, newest first:\n  "
                + String.join("\n  ", newestFirst.subList(0, Math.min(MAX_LISTED, newestFirst.size())))
                + (more > 0 ? "\n  and " + more + " more" : ""));
    }

    /** There is no such run. The message lists the known ones. */
    public static final class UnknownRunException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnknownRunException(String message) {
            super(message);
        }
    }
}
