package io.nonet.cli.trial;

import io.nonet.cli.command.TemporaryFolder;
import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.observe.FileErrors;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The old versions of job files, as {@code --from} names them. Close it once they are parsed: it may hold copies from a Git revision. */
final class OldFiles implements AutoCloseable {
    private final List<TemporaryFolder> copies = new ArrayList<>();

    /**
     * Reads them.
     *
     * @param from a file, a folder, or else a revision
     * @param files the new versions
     * @param settings gives a file the variables and needs of the command line
     * @throws JobFileException if there is no such thing, or the revision lacks one of the files
     */
    List<JobFile> read(Path workingDirectory, String from, List<JobFile> files, UnaryOperator<JobFile> settings) {
        if (from.isBlank()) {
            throw new JobFileException("--from: expected a job file or a Git revision, found none");
        }
        List<JobFile> old = from.equals(JobPaths.INPUT.toString()) || Files.exists(workingDirectory.resolve(from))
                ? JobPaths.expand(workingDirectory, List.of(Path.of(from))).stream()
                        .map(path -> settings.apply(JobPaths.read(workingDirectory, path)))
                        .toList()
                : inRevision(from, files);
        // A variable may be new.
        return JobFile.together(Stream.concat(old.stream(), files.stream()).toList())
                .subList(0, old.size());
    }

    private List<JobFile> inRevision(String name, List<JobFile> files) {
        try {
            TemporaryFolder folder = new TemporaryFolder("nonet-from");
            copies.add(folder);
            Revision revision = new Revision(name, folder.path);
            List<JobFile> old = new ArrayList<>();
            for (JobFile file : files) {
                old.add(inRevision(name, revision, file));
            }
            return old;
        } catch (IOException e) {
            throw new JobFileException(
                    "--from: cannot copy the files of revision " + name + ": " + FileErrors.fileAndReason(e));
        }
    }

    /** With the files that it reads, and the files of variables that the revision has, as they were. */
    private static JobFile inRevision(String name, Revision revision, JobFile file) throws IOException {
        Path path = file.path()
                .filter(Files::exists)
                .orElseThrow(() -> new JobFileException("--from: there is no file '" + name + "', and " + file.name()
                        + " has no revisions. Name the old version's file."));
        revision.requireFor(path);
        JobFile old = JobFile.read(revision.copy(path, false)
                .orElseThrow(() -> new JobFileException("--from: revision " + name + " has no file " + path
                        + ". If the file had another name, save the old one with git show, and name that.")));
        if (!ReadFiles.of(old.hcl()).isEmpty()) {
            old = JobFile.read(revision.copy(path, true).orElseThrow());
        }
        List<Path> variables = new ArrayList<>();
        for (Path given : file.variableFiles()) {
            variables.add(revision.copy(given, false).orElse(given));
        }
        return new JobFile(
                name + ":" + path.getFileName(), old.hcl(), old.path(), file.variables(), variables, file.needs());
    }

    @Override
    public void close() {
        copies.forEach(TemporaryFolder::close);
    }
}
