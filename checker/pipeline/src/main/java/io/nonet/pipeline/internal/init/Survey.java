package io.nonet.pipeline.internal.init;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.UserShell;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.TemplateLanguage;
import io.nonet.junit.internal.FailureWords;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.cluster.Parser;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.pipeline.internal.read.JobPaths;
import io.nonet.pipeline.internal.repository.JobSearch;
import io.nonet.pipeline.internal.repository.Render;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.advice.DryRunNotes;
import io.nonet.trial.internal.finding.FindingType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Examines the job files of a repository for {@code nonet init}, and renders those that are templates. */
public final class Survey {
    /** All that a render command gets of the environment. Nobody has read the templates yet, and CI will not have the rest. */
    private static final Pattern PASSED_ON =
            Pattern.compile("PATH|HOME|USER|TMPDIR|LANG|LC_\\w+|" + UserShell.USER_LOCALE);

    private final Host host;
    private final Function<JobFile, DryRun> asItIs;
    private final Function<JobFile, DryRun> withStandIns;
    private final Function<JobFile, List<String>> unavailableImages;
    private final Templates templates;

    Survey(
            Host host,
            Function<JobFile, DryRun> asItIs,
            Function<JobFile, DryRun> withStandIns,
            Function<JobFile, List<String>> unavailableImages) {
        this.unavailableImages = unavailableImages;
        this.host = host;
        this.asItIs = asItIs;
        this.withStandIns = withStandIns;
        this.templates = new Templates(new Sources(host.folder()), host.environment());
    }

    /**
     * Has Nomad read the files.
     *
     * @param mayRender gets the names of the templates before any runs
     */
    public static FirstFile of(
            Host host, FoundFiles found, Map<Key, String> versions, Predicate<List<String>> mayRender) {
        Settings settings = Settings.NONE.with(TopologyKeys.NO_CONFIG, "true");
        for (Map.Entry<Key, String> version : versions.entrySet()) {
            settings = settings.with(version.getKey(), version.getValue());
        }
        JobCluster cluster = new JobCluster(host, settings, new TopologyChoice(host, settings));
        Topology base = cluster.choice().topology();
        Topology offline = base.toBuilder().offline(true).build();
        host.buildImages(base);
        try (Parser parser = new Parser(host, base)) {
            return new Survey(
                            host,
                            file -> parser.examine(List.of(cluster.choice().mark(file)), base, cluster)
                                    .get(0),
                            file -> parser.examine(
                                            List.of(cluster.choice()
                                                    .mark(file)
                                                    .withNeeds(JobNeeds.NONE.withStandIns())),
                                            offline,
                                            cluster)
                                    .get(0),
                            file -> TaskImages.unavailable(
                                    parser.read(cluster.choice().mark(file), base)
                                            .model()))
                    .firstFile(found, versions, mayRender);
        }
    }

    FirstFile firstFile(FoundFiles found, Map<Key, String> versions, Predicate<List<String>> mayRender) {
        List<Path> files = found.files();
        List<Path> folders = found.folders();
        Map<Path, Examined> byPath = new ConcurrentHashMap<>();
        Parallel.forEach(Parser.AT_ONCE, files, path -> byPath.put(path, examine(path.normalize())));
        List<Path> toRender = files.stream()
                .filter(path -> requireNonNull(byPath.get(path)).rendering().isPresent())
                .toList();
        if (!toRender.isEmpty()
                && mayRender.test(toRender.stream().map(this::name).toList())) {
            Parallel.forEach(Parser.AT_ONCE, toRender, path -> {
                Examined template = requireNonNull(byPath.get(path));
                byPath.put(path, rendered(template.path(), template.rendering().orElseThrow()));
            });
        }
        List<Examined> examined =
                files.stream().map(path -> requireNonNull(byPath.get(path))).toList();
        return new FirstFile(
                examined,
                families(examined, folders),
                folders.stream()
                        .map(folder -> Globs.in(name(folder), "**"))
                        .distinct()
                        .toList(),
                found.ignored().stream().map(path -> Globs.literal(name(path))).toList(),
                versions,
                host.environment());
    }

    private Examined examine(Path path) {
        Optional<Rendering> known =
                templates.language(path).flatMap(language -> templates.rendering(language, List.of(path)));
        if (known.isPresent()) {
            return Examined.unrendered(name(path), known.get());
        }
        Examined plain = plain(path);
        return plain.obstacles().stream()
                .flatMap(obstacle -> obstacle.template().stream())
                .findFirst()
                .flatMap(language -> templates.rendering(language, List.of(path)))
                .map(rendering -> Examined.unrendered(plain.path(), rendering))
                .orElse(plain);
    }

    private Examined plain(Path path) {
        try {
            JobFile file = JobPaths.read(path, name(path));
            DryRun run = withStandIns.apply(file);
            return new Examined(
                    name(path),
                    Optional.empty(),
                    FindingType.CANNOT_RUN,
                    run.obstacles().all(),
                    lacks(file, run),
                    run.notes().stream()
                            .filter(note -> note.startsWith(DryRunNotes.LOOKUP))
                            .toList());
        } catch (JobFileException e) {
            return new Examined(
                    name(path),
                    Optional.empty(),
                    FindingType.CANNOT_RUN,
                    List.of(Obstacle.of(FailureWords.reason(e))),
                    List.of(),
                    List.of());
        }
    }

    /** What a file needs without stand-ins, besides what its dry run with them has found. */
    private List<Obstacle> lacks(JobFile file, DryRun run) {
        DryRun real = asItIs.apply(file);
        if (real.canRun()) {
            return unavailableImages.apply(file).stream()
                    .map(image -> Obstacle.of("the image " + image + ", which your Docker neither has nor can pull"))
                    .toList();
        }
        return real.obstacles().all().stream()
                .filter(lack -> !run.missing().contains(lack.text()))
                .toList();
    }

    private Examined rendered(String name, Rendering rendering) {
        String command = rendering.recipe().command();
        host.say("Rendering " + VisibleText.of(name) + " with:\n"
                + command.indent(4).stripTrailing());
        Map<String, String> environment = new HashMap<>(host.environment());
        environment.keySet().removeIf(PASSED_ON.asMatchPredicate().negate());
        try {
            JobFile file = Render.run(command, host.folder(), name, environment);
            DryRun run = withStandIns.apply(file);
            return new Examined(
                    name,
                    Optional.of(rendering),
                    FindingType.CANNOT_RUN,
                    run.obstacles().all(),
                    run.job().isEmpty()
                            ? List.of()
                            : lacks(file, run).stream()
                                    // Other lacks may quote its values.
                                    .map(lack -> lack.neededNomad().isPresent()
                                            ? lack
                                            : Obstacle.of("a value or an image, which a trial without them names"))
                                    .distinct()
                                    .toList(),
                    List.of());
        } catch (Render.FailedException e) {
            return new Examined(
                    name,
                    Optional.of(rendering),
                    FindingType.RENDER_FAILED,
                    List.of(Obstacle.of(FailureWords.reason(e))),
                    List.of(),
                    List.of());
        }
    }

    /** By their patterns. A pattern must not give a command to a new file that is no template. */
    private Map<String, Rendering> families(List<Examined> examined, List<Path> folders) {
        Map<String, List<Examined>> groups = new TreeMap<>();
        for (Examined file : examined) {
            pattern(host.folder().resolve(file.path()).normalize(), folders)
                    .ifPresent(pattern -> groups.computeIfAbsent(pattern, any -> new ArrayList<>())
                            .add(file));
        }
        // The longer ending first, since *.tpl also matches *.nomad.tpl.
        Map<String, Rendering> families = new TreeMap<>(
                Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
        groups.forEach((pattern, members) -> {
            List<TemplateLanguage> languages = members.stream()
                    .flatMap(file -> file.rendering().stream())
                    .map(Rendering::language)
                    .toList();
            boolean areTemplates = JobSearch.hasEndingOfTemplate(pattern)
                    || pattern.contains("templates/")
                    || (members.size() > 1 && languages.size() == members.size());
            if (areTemplates && Set.copyOf(languages).size() == 1) {
                List<Path> paths = members.stream()
                        .map(file -> host.folder().resolve(file.path()).normalize())
                        .toList();
                templates.rendering(languages.get(0), paths).ifPresent(rendering -> {
                    int anyOwner = pattern.indexOf("*/templates/");
                    families.put(
                            pattern,
                            anyOwner < 0
                                    ? rendering
                                    : new Rendering(
                                            rendering.language(),
                                            rendering.recipe(),
                                            List.of(pattern.substring(0, anyOwner) + "**")));
                });
            }
        });
        return families;
    }

    /** Returns the pattern of the files with its endings in its folder, or in that of any role or pack beside its own. Empty beyond the folders. */
    private Optional<String> pattern(Path file, List<Path> folders) {
        String name = String.valueOf(file.getFileName());
        String files = "*" + name.substring(JobSearch.withoutEndings(name).length());
        Path owners = file.resolveSibling("../..").normalize();
        if (file.resolveSibling("").endsWith("templates")
                && folders.stream().anyMatch(owners::startsWith)
                && (owners.endsWith("roles") || Files.exists(file.resolveSibling("../metadata.hcl")))) {
            return Optional.of(Globs.in(name(owners), "*/templates/" + files));
        }
        return folders.stream().anyMatch(file::startsWith) && !files.equals("*")
                ? Optional.of(Globs.in(name(file.resolveSibling("")), files))
                : Optional.empty();
    }

    private String name(Path path) {
        return host.folder().relativize(path).toString();
    }
}
