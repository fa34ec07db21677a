package io.nonet.pipeline.internal.repository;

import io.nonet.jobs.internal.render.Recipe;
import io.nonet.pipeline.internal.host.Sources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the templates of a file of values that no job reads, such as {@code prod.yml} beside the {@code dev.yml} of a command.
 *
 * <p>A file of YAML, JSON or {@code .env} that has all names of a file in a {@code render} is tried if it has changed, or if it lies
 * beside that file and the template has changed. One with only some of those names is tried if it has changed, and {@code nonet init}
 * wrote the command.
 */
final class OtherEnvironments {
    /** A word of a command that ends in a path, as {@code -var-file=dev.yml} does. */
    private static final Pattern WORD = Pattern.compile("(?<!\\S)(?<option>(?:-[\\w-]++=)?)([\\w./-]++)(?![^\\s;])");

    private final JobsFile file;
    private final Changes changes;
    private final Map<Path, Set<String>> namesByFile = new HashMap<>();

    OtherEnvironments(JobsFile file, Changes changes) {
        this.file = file;
        this.changes = changes;
    }

    /**
     * The jobs that name the nearest file which is like a changed one, with that. And each job whose template has changed, with each file that
     * could replace one of its own.
     */
    List<JobEntry> jobs(List<Path> files) {
        Set<Path> known = file.jobs().stream()
                .flatMap(this::namedBy)
                .filter(path -> !format(path).isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        List<JobEntry> jobs = new ArrayList<>();
        for (Path values : files) {
            known.stream()
                    .filter(own -> !known.contains(values) && isLike(values, own))
                    .min(Comparator.comparingInt(own -> own.relativize(values).getNameCount()))
                    .filter(any -> mayBeUsed(values))
                    .ifPresent(own -> file.jobs().stream()
                            .filter(job -> changes.has(values)
                                    || job.files().stream().anyMatch(path -> changes.has(path) && !file.excludes(path)))
                            .filter(job -> namedBy(job).anyMatch(own::equals) && usesAny(job, namesIn(values)))
                            .forEach(job -> with(job, own, values).ifPresent(jobs::add)));
        }
        return jobs;
    }

    /** Its name becomes a part of a command. A command that reads it without naming it checks it already. */
    private boolean mayBeUsed(Path values) {
        return file.shown(values).matches("[\\w.][\\w./-]*")
                && !file.excludes(values)
                && file.jobs().stream()
                        .flatMap(job -> job.reads().stream())
                        .noneMatch(read -> new FilePattern(file.folder(), read).matches(values));
    }

    private static String format(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.matches(".*\\.(ya?ml|json)")
                ? "yaml"
                : name.matches(".*\\.env(\\.(?!example|sample|dist|template)\\w+)?") ? "env" : "";
    }

    /** As it was, since the change may have damaged it. */
    private Set<String> namesIn(Path path) {
        return namesByFile.computeIfAbsent(path, any -> {
            Optional<String> old = changes.has(path) ? changes.oldText(path) : Optional.empty();
            return TemplateInputs.values(old.orElseGet(() -> Sources.text(path)))
                    .keySet();
        });
    }

    /** Most names of a changed file must be known. Any other file must be in the same folder, and have the same names. */
    private boolean isLike(Path values, Path known) {
        if (!format(values).equals(format(known))) {
            return false;
        }
        return changes.has(values)
                ? 2 * namesIn(values).stream().filter(namesIn(known)::contains).count()
                        > namesIn(values).size()
                : values.resolveSibling("").equals(known.resolveSibling(""))
                        && namesIn(values).equals(namesIn(known));
    }

    private Stream<Path> namedBy(JobEntry job) {
        return WORD.matcher(job.render().orElse("")).results().map(this::pathIn);
    }

    private Path pathIn(MatchResult word) {
        return file.folder().resolve(word.group(2)).normalize();
    }

    private static boolean usesAny(JobEntry job, Set<String> names) {
        return job.files().stream()
                .map(Sources::text)
                .anyMatch(text -> names.stream().anyMatch(text::contains));
    }

    /** A file with all names of the known one replaces that. Any other must follow it, for which the command must be Nonet's own. */
    private Optional<JobEntry> with(JobEntry job, Path known, Path values) {
        boolean isComplete = namesIn(values).containsAll(namesIn(known));
        boolean isRecipe = job.render().filter(Recipe::isOne).isPresent();
        String shown = file.shown(values);
        // In Ansible, a group also gets the values for all hosts of its inventory.
        Stream<String> common = Stream.of("all.yml", "all.yaml")
                .map(values::resolveSibling)
                .filter(all -> isRecipe && all.resolveSibling("").endsWith("group_vars") && Files.exists(all))
                .map(file::shown);
        String replacement = Stream.concat(common, Stream.of(shown))
                .map("${option}"::concat)
                .collect(Collectors.joining(" ", isComplete ? "" : "$0 ", ""));
        return job.render()
                .filter(any -> isComplete || isRecipe)
                .map(command ->
                        WORD.matcher(command).replaceAll(word -> pathIn(word).equals(known) ? replacement : "$0"))
                .map(command -> job.variant(shown, Optional.of(command), List.of()));
    }
}
