package io.nonet.cli.trial;

import io.nonet.cli.test.JobCluster;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.AdviceEditor;
import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.scenarios.workload.JobFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The job files of a trial with changes. The copies are only in memory, and read other files from the folders of their originals. */
final class JobCopies {
    final List<JobFile> files;

    private final Map<Integer, OriginalFile> originals = new HashMap<>();
    private final Map<Integer, String> refusals = new HashMap<>();

    /** Remembers what the files are like on the disk. */
    JobCopies(List<JobFile> files) {
        this.files = List.copyOf(files);
        for (int i = 0; i < files.size(); i++) {
            try {
                originals.put(i, OriginalFile.of(files.get(i)));
            } catch (NotEditableException e) {
                refusals.put(i, String.valueOf(e.getMessage()));
            }
        }
    }

    /** The files that can be changed, by their numbers. */
    Map<Integer, OriginalFile> originals() {
        return Map.copyOf(originals);
    }

    /** A text without the values that the user gave, as the results of a trial have it. */
    String withoutSecrets(String text) {
        return JobCluster.withoutSecrets(files, text);
    }

    /**
     * All files, with these changes in their order.
     *
     * @param jobs what Nomad has made of the files
     * @throws NotEditableException if one cannot be written
     */
    List<JobFile> with(List<Change> changes, List<JobSpec> jobs) {
        return IntStream.range(0, files.size())
                .mapToObj(i -> {
                    JobFile file = files.get(i);
                    String text = file.hcl();
                    for (Change change : changes) {
                        if (change.file() != i) {
                            continue;
                        }
                        if (refusals.containsKey(i)) {
                            throw new NotEditableException(refusals.get(i));
                        }
                        text = new AdviceEditor(jobs.get(i), this::withoutSecrets)
                                .merge(text, change.advice().lines());
                    }
                    return new JobFile(
                            file.name(), text, file.path(), file.variables(), file.variableFiles(), file.needs());
                })
                .toList();
    }
}
