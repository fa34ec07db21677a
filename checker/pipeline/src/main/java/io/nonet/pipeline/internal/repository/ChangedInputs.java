package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.jobs.internal.outline.FileScope;
import io.nonet.jobs.internal.outline.ReadFiles;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.pipeline.internal.request.InputKeys;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.file.TopologyFileException;
import io.nonet.topology.profiles.internal.FolderReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Tells whether a file of a job has changed, or one that it reads. Excluded files do not count.
 *
 * <p>If a job computes the path that it reads, all files below its folder count, and others whose name or folder occurs in its texts. So
 * do the files and folders that its settings name, also in the words of its {@code render}, {@code check} and {@code request}.
 */
final class ChangedInputs {
    private static final Pattern QUOTED = Pattern.compile("\"[^\"\\n]*+\"");

    private final JobsFile file;
    private final Set<Path> changed;
    private final Set<Path> jobFiles;

    ChangedInputs(JobsFile file, Set<Path> changed) {
        this.file = file;
        this.changed = changed;
        this.jobFiles = file.jobFiles();
    }

    static Topology topology(String text, Path folder, Consumer<Path> configuration) {
        return TopologyFile.parse(
                "",
                text,
                named -> {
                    configuration.accept(folder.resolve(named));
                    return "{}";
                },
                like -> like.map(named -> {
                    configuration.accept(folder.resolve(named));
                    return FolderReader.installed()
                            .read(folder.resolve(named), named, TopologyFile.likeVars("", text, any -> "{}"));
                }));
    }

    boolean feed(JobEntry job) {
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
                        .anyMatch(pattern -> changed.stream().anyMatch(pattern::matches))
                || job.settings().paths(TopologyKeys.CONFIG).stream().anyMatch(this::configuresAChange)
                || job.files().stream().anyMatch(own -> callsForAChange(job, own))
                || (job.render().isPresent() && job.files().stream().anyMatch(this::includesAChange));
    }

    private boolean includesAChange(Path template) {
        return TemplateInputs.named(
                        Sources.text(template),
                        FileScope.of(template, file.folder()).folders(),
                        part -> changed.contains(part) || Files.isRegularFile(part))
                .stream()
                .anyMatch(this::isChanged);
    }

    private boolean configuresAChange(Path topology) {
        List<Path> configuration = new ArrayList<>();
        try {
            topology(InputFile.text(topology), topology.resolveSibling(""), configuration::add);
        } catch (TopologyFileException | TopologyException | WrongFileException e) {
            return true;
        }
        return configuration.stream().anyMatch(this::isChanged);
    }

    /** Any word of a command or a request may be a file, as in {@code -var-file=values.yaml} and {@code @body.json}. */
    private static Stream<String> wordsOf(JobEntry job) {
        return Stream.concat(
                        job.render().map(ChangedInputs::withoutOtherWords).stream(),
                        Stream.of(TrialKeys.CHECK, TrialKeys.REQUEST, TrialKeys.RECORDS, TrialKeys.FROM)
                                .flatMap(key -> job.settings().texts(key).stream()))
                .map(text -> text.replaceAll("\\$(PWD|\\{PWD})\"?/", ""))
                .flatMap(text ->
                        Stream.of("[\\s=@<>|;&()'\"]+", "['\"]").flatMap(between -> Stream.of(text.split(between, -1))))
                .filter(word -> !word.matches("[./*]*") && !word.startsWith("/"));
    }

    /** A comment names no file. Nor does a bare word in a command of Nonet's own: {@code terraform} is a program, and not that folder. */
    private static String withoutOtherWords(String command) {
        String code = command.replaceAll("(?m)^#.*\\n?", "");
        return Recipe.isOne(code) ? code.replaceAll("'s/|(?<![\\w./*?${-])[a-z][\\w-]*+(?![./*?])", "") : code;
    }

    /** By {@code file()} and its like. A folder that it may read does not stand for the other jobs in it. */
    private boolean callsForAChange(JobEntry job, Path own) {
        String text = InputFile.textOrNothing(own);
        List<String> named = ReadFiles.of(text);
        if (named.isEmpty()) {
            return false;
        }
        FileScope scope = FileScope.of(own, file.folder());
        List<Path> read = named.stream()
                .filter(path -> !path.equals("."))
                .flatMap(path -> scope.bindings(path).stream())
                .toList();
        String words = named.contains(".") ? textsOf(job, text) : "";
        return read.stream().anyMatch(path -> !Files.isDirectory(path) && isChanged(path))
                || changed.stream()
                        .filter(one -> !jobFiles.contains(one)
                                && !one.equals(file.path())
                                && !one.startsWith(file.folder().resolve("runs")))
                        .anyMatch(one -> read.stream().anyMatch(one::startsWith)
                                || (!words.isEmpty() && mayCompute(own, words, one)));
    }

    /** Returns the texts in the job file, and the values of its variables. */
    private static String textsOf(JobEntry job, String hcl) {
        Stream<String> quoted = Stream.concat(
                        Stream.of(hcl),
                        job.settings().paths(InputKeys.VAR_FILE).stream().map(InputFile::textOrNothing))
                .flatMap(text -> QUOTED.matcher(text).results())
                .map(MatchResult::group);
        return Stream.concat(quoted, job.settings().texts(InputKeys.VAR).stream())
                .collect(Collectors.joining("\n"));
    }

    /** A computed path may lead to any file below the job file's folder, and to others if the job has a word of the way there. */
    private static boolean mayCompute(Path own, String words, Path other) {
        Path way = own.resolveSibling("").relativize(other);
        return !way.startsWith("..")
                || StreamSupport.stream(way.spliterator(), false)
                        .map(name -> name.toString().replaceFirst("(?<=.)\\..*", ""))
                        .anyMatch(name -> !name.equals(".")
                                && Pattern.compile("(?<!\\w)" + Pattern.quote(name) + "(?!\\w)")
                                        .matcher(words)
                                        .find());
    }

    private static Optional<Path> resolve(Path folder, String named) {
        try {
            return Optional.of(folder.resolve(named).normalize());
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Whether a path has changed, which also holds if it is a folder with a changed file, is in a changed submodule, or is a link to any of that. */
    boolean isChanged(Path path) {
        return JobsFile.namesOf(path).stream()
                .anyMatch(name -> changed.stream().anyMatch(one -> one.startsWith(name) || name.startsWith(one)));
    }
}
