package io.nonet.pipeline.internal.repository;

import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.pipeline.internal.cluster.TopologyKeys;
import io.nonet.pipeline.internal.host.InputFile;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.file.TopologyFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the jobs that changes may affect: by their files, by the files that they read, and by their lines in {@code nonet.yaml}. */
public final class ChangedJobs {
    private final JobsFile file;
    private final Changes changes;
    private final Set<Path> jobFiles;

    public ChangedJobs(JobsFile file, Changes changes) {
        this.file = file;
        this.changes = changes;
        this.jobFiles =
                file.jobs().stream().flatMap(job -> job.files().stream()).collect(Collectors.toSet());
    }

    /** Those of these jobs of the file, which may have got more settings. */
    public List<JobEntry> among(List<JobEntry> jobs) {
        Set<String> asBefore = describedAsBefore();
        return jobs.stream()
                .filter(job -> !asBefore.contains(job.name()) || readsAChange(job))
                .toList();
    }

    /** The changed job files that belong to no job. */
    public List<Path> unlisted() {
        return changes.files().stream()
                .filter(changed -> changed.startsWith(file.folder()) && !jobFiles.contains(changed))
                .filter(changed -> JobSearch.isJobFile(changed, true))
                .toList();
    }

    /** The names of the jobs whose entries and whose cluster are the same in both versions of the file. */
    private Set<String> describedAsBefore() {
        String text = InputFile.text(file.path());
        List<Path> configuration = new ArrayList<>();
        Topology topology = topology(text, file.folder(), configuration::add);
        Optional<String> old = isChanged(file.path()) ? changes.oldText(file.path()) : Optional.of(text);
        try {
            if (old.isEmpty()
                    || configuration.stream().anyMatch(this::isChanged)
                    || !topology(old.get(), file.folder(), any -> {}).equals(topology)) {
                return Set.of();
            }
            Set<List<Object>> before = (old.get().equals(text) ? file : file.withText(old.get(), false))
                    .jobs().stream().map(JobEntry::meaning).collect(Collectors.toSet());
            return file.jobs().stream()
                    .filter(job -> before.contains(job.meaning()))
                    .map(JobEntry::name)
                    .collect(Collectors.toSet());
        } catch (TopologyFileException | WrongFileException e) {
            // The old version was wrong, so no job has passed with it.
            return Set.of();
        }
    }

    private static Topology topology(String text, Path folder, Consumer<Path> configuration) {
        return TopologyFile.parse("", text, named -> {
            configuration.accept(folder.resolve(named));
            return "{}";
        });
    }

    private boolean readsAChange(JobEntry job) {
        Stream<Path> ofSettings = job.settings().all().stream()
                .flatMap(setting -> setting.paths().stream())
                .map(Path::of);
        return Stream.of(
                                job.files().stream(),
                                ofSettings,
                                wordsOf(job).flatMap(word -> resolve(file.folder(), word).stream()))
                        .flatMap(some -> some)
                        .anyMatch(this::isChanged)
                || Stream.concat(
                                job.reads().stream(),
                                wordsOf(job).filter(word -> word.matches("[\\w./*?-]*[*?][\\w./*?-]*")))
                        .map(pattern -> new FilePattern(file.folder(), pattern))
                        .anyMatch(pattern -> changes.files().stream().anyMatch(pattern::matches))
                || job.settings().paths(TopologyKeys.CONFIG).stream().anyMatch(this::configuresAChange)
                || job.files().stream().anyMatch(this::callsForAChange);
    }

    private boolean configuresAChange(Path topology) {
        List<Path> configuration = new ArrayList<>();
        try {
            topology(InputFile.text(topology), topology.resolveSibling(""), configuration::add);
        } catch (TopologyFileException | WrongFileException e) {
            return true;
        }
        return configuration.stream().anyMatch(this::isChanged);
    }

    /** Any word of a command or a request may be a file, as in {@code -var-file=values.yaml} and {@code @body.json}. */
    private static Stream<String> wordsOf(JobEntry job) {
        return Stream.concat(
                        job.render().stream(),
                        Stream.of(TrialKeys.CHECK, TrialKeys.REQUEST, TrialKeys.RECORDS, TrialKeys.FROM)
                                .flatMap(key -> job.settings().texts(key).stream()))
                .map(text -> text.replaceAll("\\$(PWD|\\{PWD})\"?/", ""))
                .flatMap(text ->
                        Stream.of("[\\s=@<>|;&()'\"]+", "['\"]").flatMap(between -> Stream.of(text.split(between, -1))))
                .filter(word -> !word.matches("[./*]*") && !word.startsWith("/"));
    }

    /** By {@code file()} and its like. A folder that it may read does not stand for the other jobs in it. */
    private boolean callsForAChange(Path job) {
        String text;
        try {
            text = InputFile.text(job);
        } catch (WrongFileException e) {
            // So that its job says what is wrong.
            return true;
        }
        return ReadFiles.of(text).stream()
                .flatMap(named -> resolve(job.resolveSibling(""), named).stream())
                .anyMatch(read -> Files.isDirectory(read)
                        ? changes.files().stream()
                                .anyMatch(changed -> changed.startsWith(read)
                                        && !jobFiles.contains(changed)
                                        && !changed.equals(file.path())
                                        && !changed.startsWith(file.folder().resolve("runs")))
                        : isChanged(read));
    }

    private static Optional<Path> resolve(Path folder, String named) {
        try {
            return Optional.of(folder.resolve(named).normalize());
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Also if it is a folder with a changed file, is in a changed submodule, or is a link to any of that. */
    private boolean isChanged(Path path) {
        List<Path> names = new ArrayList<>(List.of(path.toAbsolutePath().normalize()));
        try {
            names.add(path.toRealPath());
        } catch (IOException expected) {
            // It was removed, or is a word that names no file.
        }
        return names.stream().anyMatch(name -> changes.files().stream()
                .anyMatch(changed -> changed.startsWith(name) || name.startsWith(changed)));
    }
}
