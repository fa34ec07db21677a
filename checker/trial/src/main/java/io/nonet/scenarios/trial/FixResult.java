package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Advice;
import io.nonet.scenarios.workload.JobFile;
import java.util.List;

/**
 * The result of {@link Trial#fix}: how the jobs fared before and after the suggested changes, and the changed files.
 *
 * @param before that of the files as they are
 * @param after that of the mended files in all disturbances; the same as before if no change has helped
 * @param kept the changes that have helped
 * @param files all files of the trial, in their order, with these changes in their texts
 */
public record FixResult(TrialResult before, TrialResult after, List<Advice> kept, List<JobFile> files) {
    public FixResult {
        requireNonNull(before, "before");
        requireNonNull(after, "after");
        kept = List.copyOf(kept);
        files = List.copyOf(files);
    }
}
