package io.nonet.trial.internal.git;

import io.nonet.cluster.internal.TemporaryFolder;
import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.jobs.internal.outline.Reading;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Job files as they were in a revision of Git. Close it after their trial, which reads their files of variables. Not thread-safe. */
public final class OldFiles implements AutoCloseable {
    private final List<TemporaryFolder> copies = new ArrayList<>();
    private final Map<String, Path> trees = new HashMap<>();

    /**
     * Reads them.
     *
     * @param name anything that Git takes for a commit
     * @param files the new versions
     * @throws JobFileException if there is no such revision, or it lacks one of the files
     */
    public List<JobFile> inRevision(String name, List<JobFile> files) {
        if (name.isBlank()) {
            throw new JobFileException("--from: expected a job file or a Git revision, found none");
        }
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

    /** The root of a copy of a folder's repository, as it was in a commit. It is made once, and several threads may ask for it. */
    public synchronized Path tree(String commit, Path inRepository) throws IOException {
        Path root = trees.get(commit);
        if (root == null) {
            TemporaryFolder folder = new TemporaryFolder("nonet-from");
            copies.add(folder);
            root = new Revision(commit, folder.path).copyAll(inRepository);
            trees.put(commit, root);
        }
        return root;
    }

    /** Returns a job file with the files that it reads, and the files of variables that the revision has, as they were. */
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
        Reading reading = JobSource.of(file).reading();
        // What the user has built is the new version.
        JobFile copy = JobSource.of(file)
                .withoutBuilds()
                .withFiles(name + ":" + path.getFileName(), old.hcl(), old.path(), variables);
        return JobSource.of(copy)
                .withReading(reading.in(
                        reading.scopeOf(path).in(revision.rootOf(old.path().orElseThrow()))));
    }

    @Override
    public void close() {
        copies.forEach(TemporaryFolder::close);
    }
}
