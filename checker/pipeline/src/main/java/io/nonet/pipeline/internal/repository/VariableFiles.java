package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.jobs.internal.mistakes.Typos;
import io.nonet.jobs.internal.outline.HclOutline;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.pipeline.internal.request.InputKeys;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the job of a file of variables that no entry names, such as that of another environment.
 *
 * <p>Such a file ends in {@code .vars}, {@code .tfvars}, {@code .hcl}, {@code .nomad} or {@code .json}. If it has changed, it is tried
 * with the nearest job or pack that declares its names, and with the settings and accepted findings of that entry.
 */
final class VariableFiles {
    private final List<JobEntry> jobs;
    private final Changes changes;

    /** By the names of the jobs. */
    private final Map<String, List<String>> declared = new HashMap<>();

    VariableFiles(List<JobEntry> jobs, Changes changes) {
        this.jobs = jobs;
        this.changes = changes;
    }

    /** The nearest job that declares the file's names, with that file. */
    Optional<JobEntry> jobWith(Path file, String shown) {
        if (!shown.matches("(?is).*[./](hcl|nomad|json|(nomad|tf)?vars?)")
                || jobs.stream()
                        .anyMatch(
                                job -> job.settings().paths(InputKeys.VAR_FILE).contains(file))) {
            return Optional.empty();
        }
        Optional<String> old = changes.oldText(file);
        List<String> names = namesIn(old.orElseGet(() -> InputFile.textOrNothing(file)));
        // An old file with names of other jobs is shared, and Nomad refuses it for each. A new one may have a slip.
        BiPredicate<String, String> isMeant =
                (name, variable) -> name.equals(variable) || (old.isEmpty() && Typos.isSlip(name, variable));
        return jobs.stream()
                .filter(job -> !names.isEmpty() && (job.render().isEmpty() || isPack(job)))
                .filter(job -> names.stream()
                        .allMatch(name -> variablesOf(job).stream().anyMatch(variable -> isMeant.test(name, variable))))
                .min(Comparator.comparing((JobEntry job) -> !variablesOf(job).containsAll(names))
                        .thenComparing(job -> !List.of(
                                        String.valueOf(file.getFileName()).split("[._-]", -1))
                                .contains(job.name()))
                        .thenComparingInt(
                                job -> job.files().get(0).relativize(file).getNameCount())
                        .thenComparing(job -> !shown.contains(JobSearch.withoutEndings(
                                String.valueOf(job.files().get(0).getFileName())))))
                .map(job -> isPack(job)
                        ? job.variant(shown, job.render().map(command -> Recipe.packWith(command, shown)), List.of())
                        : with(job.variant(shown, Optional.empty(), List.of()), file, names));
    }

    private static boolean isPack(JobEntry job) {
        return job.render().filter(Recipe::isOfPack).isPresent();
    }

    /** Returns the job with a file of variables in place of those of its own that set nothing else, which are for another environment. */
    private static JobEntry with(JobEntry job, Path file, List<String> names) {
        Stream<Path> kept = job.settings().paths(InputKeys.VAR_FILE).stream()
                .filter(own -> !names.containsAll(namesIn(InputFile.textOrNothing(own))));
        return job.with(List.of(Setting.of(InputKeys.VAR_FILE, List.of())))
                .with(List.of(Setting.of(
                        InputKeys.VAR_FILE,
                        Stream.concat(kept, Stream.of(file)).map(Path::toString).toList())));
    }

    /** Those within a block keep its name, and so are no variables. */
    private static List<String> namesIn(String hcl) {
        if (hcl.stripLeading().startsWith("{")) {
            return List.copyOf(TemplateInputs.values(hcl).keySet());
        }
        return HclOutline.of(hcl).stream()
                .map(entry -> entry.name().replaceFirst("^\\.", ""))
                .toList();
    }

    /** By both versions of its files, since a change may rename a variable in both places. */
    private List<String> variablesOf(JobEntry job) {
        return declared.computeIfAbsent(
                job.name(),
                any -> job.files().stream()
                        .map(own -> isPack(job)
                                ? own.resolveSibling("../variables.hcl").normalize()
                                : own)
                        .flatMap(own -> Stream.of(
                                InputFile.textOrNothing(own),
                                changes.has(own) ? changes.oldText(own).orElse("") : ""))
                        .flatMap(text -> HclOutline.variables(text).stream())
                        .toList());
    }
}
