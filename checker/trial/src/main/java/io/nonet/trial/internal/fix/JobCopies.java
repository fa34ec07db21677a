package io.nonet.trial.internal.fix;

import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.edit.AdviceEditor;
import io.nonet.trial.internal.run.TrialRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Copies of the job files with the changes that {@code nonet try --fix} is trying. The copies are only in memory, and read other files from
 * the folders of their originals.
 *
 * @param jobs what Nomad has made of the files
 * @param refusals why files must stay as they are, by their numbers
 */
record JobCopies(TrialRequest request, List<AdaptedJob> jobs, Map<Integer, String> refusals) {
    /**
     * All files, with these changes in their order.
     *
     * @throws NotEditableException if one cannot be written
     */
    List<JobFile> with(List<Change> changes) {
        List<JobFile> files = new ArrayList<>(request.files());
        for (Change change : changes) {
            JobFile file = files.get(change.file());
            if (refusals.containsKey(change.file())) {
                throw new NotEditableException(refusals.get(change.file()));
            }
            if (file.hcl().stripLeading().startsWith("{")) {
                throw new NotEditableException("The job is in JSON. Change the file that it is made from.");
            }
            String text = new AdviceEditor(jobs.get(change.file()).spec(), request::withoutSecrets)
                    .merge(file.hcl(), change.advice().lines());
            files.set(change.file(), JobSource.of(file).withText(text));
        }
        return files;
    }

    /** The number of the file that has a result's job. A secret may hide the name of the file or the id of the job. */
    int fileOf(JobTried result) {
        JobTried.Details details = result.details().orElseThrow();
        return fileOf(details.file(), details.job());
    }

    int fileOf(String file, String job) {
        return IntStream.range(0, jobs.size())
                .boxed()
                .max(Comparator.comparingInt(
                        (Integer i) -> likeness(request.files().get(i).name(), file)
                                + likeness(jobs.get(i).spec().id(), job)))
                .orElseThrow();
    }

    private int likeness(String name, String inResult) {
        return name.equals(inResult) ? 2 : request.withoutSecrets(name).equals(inResult) ? 1 : 0;
    }
}
