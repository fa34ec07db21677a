package io.nonet.pipeline.internal.repository;

import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.settings.InputKeys;
import io.nonet.jobs.internal.settings.Setting;
import io.nonet.pipeline.internal.host.InputFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the job of a file of variables that no entry names, such as that of another environment. */
record VariableFiles(List<JobEntry> jobs, Changes changes) {
    /** The nearest job that declares the file's names, with that file on top of its own. */
    Optional<JobEntry> jobWith(Path file, String shown) {
        if (!shown.matches("(?is).*[./](hcl|nomad|(nomad)?vars?)")
                || jobs.stream()
                        .anyMatch(
                                job -> job.settings().paths(InputKeys.VAR_FILE).contains(file))) {
            return Optional.empty();
        }
        Optional<String> old = changes.oldText(file);
        List<String> names = HclOutline.of(old.orElseGet(() -> InputFile.textOrNothing(file))).stream()
                .map(HclOutline.Entry::name)
                .toList();
        if (names.isEmpty() || !names.stream().allMatch(name -> name.startsWith("."))) {
            return Optional.empty();
        }
        // An old file with names of other jobs is shared, and Nomad refuses it for each. In a new one that is likelier
        // a slip.
        int strangers = old.isPresent() || names.size() == 1 ? 0 : 1;
        return jobs.stream()
                .filter(job -> job.render().isEmpty() && undeclared(job, names) <= strangers)
                .min(Comparator.comparingLong((JobEntry job) -> undeclared(job, names))
                        .thenComparingInt(
                                job -> job.files().get(0).relativize(file).getNameCount())
                        .thenComparing(job -> !shown.contains(JobSearch.withoutEndings(
                                String.valueOf(job.files().get(0).getFileName())))))
                .map(job -> job.as(job.name() + " with " + shown, job.files())
                        .with(List.of(Setting.of(InputKeys.VAR_FILE, List.of(file.toString())))));
    }

    /** By both versions of its files, since a change may rename a variable in both places. */
    private long undeclared(JobEntry job, List<String> names) {
        List<String> declared = job.files().stream()
                .flatMap(own -> Stream.of(
                        InputFile.textOrNothing(own),
                        changes.has(own) ? changes.oldText(own).orElse("") : ""))
                .flatMap(text -> HclOutline.variables(text).stream())
                .toList();
        return names.stream()
                .filter(name -> !declared.contains(name.substring(1)))
                .count();
    }
}
