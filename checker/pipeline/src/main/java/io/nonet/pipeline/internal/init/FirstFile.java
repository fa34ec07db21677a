package io.nonet.pipeline.internal.init;

import io.nonet.cli.internal.settings.Key;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.render.Program;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.JobSearch;
import io.nonet.pipeline.internal.repository.Reasons;
import io.nonet.pipeline.internal.repository.YamlText;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.names.internal.VersionNumber;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The {@code nonet.yaml} that {@code nonet init} writes for some job files. */
public final class FirstFile {
    public static final String SCHEMA = "nonet.schema.json";

    private static final String HEAD = """
            # yaml-language-server: $schema=%s
            # The jobs of this repository. "nonet try" tries them all, and "nonet try --changed main" those that a branch changes.
            # Each option of "nonet try" about a job is a key here: --var image=web:1 is var: {image: "web:1"}.

            # These hold for all jobs, and each job can differ.
            defaults:
              # The jobs are only started. Remove this line to disturb them, too: that takes one or two minutes for each.
              against: none
              # With this line a single instance may be down, if it comes back by itself and with its data.
              # recovery: true

            %sjobs:
            """;

    private static final List<String> STAND_INS = List.of(
            "# A small server runs in place of each task. Remove this line once the job has what it lacks.",
            "stand-ins: true");

    /** Such names say nothing without their folder. */
    private static final Set<String> COMMON_NAMES =
            Set.of("nomad", "job", "jobs", "main", "deploy", "app", "conf", "config", "templates", "jobfile");

    private static final Pattern LINE_OF_COMMENT = Pattern.compile("\\S.{0,119}(?!\\S)|\\S++");

    private final List<Examined> files;
    private final Map<String, Rendering> families;
    private final List<String> folders;
    private final List<String> ignored;
    private final Map<Key, String> versions;
    private final Map<String, String> environment;

    /**
     * @param families by the patterns of new templates, in their order
     * @param folders the patterns of all other new files
     */
    FirstFile(
            List<Examined> files,
            Map<String, Rendering> families,
            List<String> folders,
            List<String> ignored,
            Map<Key, String> versions,
            Map<String, String> environment) {
        this.files = files;
        this.families = families;
        this.folders = folders;
        this.ignored = ignored;
        this.versions = versions;
        this.environment = environment;
    }

    public String text() {
        Set<String> used = new HashSet<>();
        Map<String, Long> shortNames =
                files.stream().collect(Collectors.groupingBy(file -> shortName(file.path()), Collectors.counting()));
        StringBuilder text = new StringBuilder(HEAD.formatted(SCHEMA, beforeTheJobs()));
        for (Examined file : files) {
            String name = shortNames.getOrDefault(shortName(file.path()), 0L) == 1
                    ? shortName(file.path())
                    : JobSearch.withoutEndings(file.path());
            text.append("  " + YamlText.of(used.add(name) ? name : "./" + file.path()) + ":\n");
            entry(file).forEach(line -> text.append("    " + line + "\n"));
        }
        if (!folders.isEmpty()) {
            text.append(
                    "\n  # These find the files that you add later. A pattern passes over the files of the entries above it.\n");
            families.forEach((pattern, rendering) -> {
                text.append("  " + unusedName("new-templates", used) + ":\n    each: " + YamlText.of(pattern) + "\n");
                Stream.concat(keys(rendering).stream(), STAND_INS.stream().filter(any -> rendering.hasPlaceholders()))
                        .forEach(line -> text.append("    " + line + "\n"));
            });
            text.append("  " + unusedName("new-jobs", used) + ":\n    each: " + YamlText.of(folders) + "\n");
        }
        return text.toString();
    }

    private String beforeTheJobs() {
        String chosen = versions.entrySet().stream()
                .map(one -> one.getKey().name() + ": " + YamlText.of(one.getValue()))
                .sorted()
                .collect(Collectors.joining(", "));
        return (versions.isEmpty()
                        ? neededVersion()
                                .map(version ->
                                        "# Some settings need a newer Nomad. This line chooses one:\n# versions: {nomad: "
                                                + version + "}\n")
                                .orElse("")
                        : "versions: {" + chosen + "}\n")
                + (ignored.isEmpty()
                        ? ""
                        : "exclude:\n  - files: " + YamlText.of(ignored) + "\n    reason: Git ignores them.\n");
    }

    private Optional<String> neededVersion() {
        return files.stream()
                .flatMap(file -> file.neededVersion().stream())
                .max(Comparator.comparing(VersionNumber::of));
    }

    private static String unusedName(String wanted, Set<String> used) {
        String name = wanted;
        for (int number = 2; !used.add(name); number++) {
            name = wanted + "-" + number;
        }
        return name;
    }

    private static String shortName(String path) {
        List<String> names = List.of(JobSearch.withoutEndings(path).split("/", -1));
        return names.stream()
                .filter(name -> !COMMON_NAMES.contains(name))
                .reduce((outer, inner) -> inner)
                .orElse(names.getLast());
    }

    private static List<String> entry(Examined file) {
        List<String> lines = new ArrayList<>(List.of("files: " + YamlText.of(file.path())));
        file.rendering().ifPresent(rendering -> lines.addAll(keys(rendering)));
        if (file.rendering().isEmpty()) {
            file.obstacles()
                    .forEach(lack ->
                            lines.addAll(comment("It cannot run: ", lack.text().replace(file.path() + ": ", ""))));
        } else if (!file.obstacles().isEmpty()) {
            lines.add("# It cannot run yet. \"nonet try --dry-run --render\" says why.");
        }
        file.lacks()
                .forEach(lack -> lines.addAll(
                        comment("Without stand-ins it lacks: ", lack.text().replace(file.path() + ": ", ""))));
        file.notes().forEach(note -> lines.addAll(comment("Note: ", note)));
        if (file.needsStandIns()) {
            lines.addAll(STAND_INS);
        }
        if (!file.obstacles().isEmpty()) {
            lines.add("accept:");
            file.obstacles().stream()
                    .flatMap(obstacle -> acceptedTexts(file, obstacle))
                    .distinct()
                    .flatMap(part -> new Accepted(
                                    List.of(file.finding().id()),
                                    List.of(),
                                    part,
                                    "It was so when nonet init wrote this file.",
                                    0)
                            .yaml().stream())
                    .forEach(line -> lines.add("  " + line));
        }
        return lines;
    }

    /** Of a template only the first words, since the others may quote its values. */
    private static Stream<String> acceptedTexts(Examined file, Obstacle obstacle) {
        if (file.finding() == FindingType.RENDER_FAILED) {
            return obstacle.text().lines().limit(1);
        }
        Stream<String> parts = Reasons.of(obstacle).stream().map(Reasons::excerpt);
        return file.rendering().isEmpty()
                ? parts
                : parts.map(part -> part.replaceFirst("(?<=.)[\"';:=].*", "").strip());
    }

    private static List<String> keys(Rendering rendering) {
        Recipe recipe = rendering.recipe();
        List<String> lines = new ArrayList<>(comment(
                "This renders ",
                rendering.language().words() + ", and needs the program " + recipe.program().command + "."));
        if (!recipe.placeholders().isEmpty()) {
            lines.addAll(
                    comment("TODO: fill in the placeholders for ", String.join(", ", recipe.placeholders()) + "."));
        }
        lines.add("render: |");
        recipe.lines().forEach(line -> lines.add("  " + line));
        if (!rendering.reads().isEmpty()) {
            lines.add("reads: " + YamlText.of(rendering.reads()));
        }
        return lines;
    }

    private static List<String> comment(String lead, String text) {
        List<String> lines = (lead + text)
                .lines()
                .flatMap(line -> LINE_OF_COMMENT.matcher(line).results().map(MatchResult::group))
                .toList();
        return IntStream.range(0, lines.size())
                .mapToObj(i -> YamlText.comment((i == 0 ? "" : "  ") + lines.get(i)))
                .toList();
    }

    /** What is missing, and last how many jobs were read, in sentences. */
    public List<String> summary() {
        List<Examined> checked = files.stream()
                .filter(file -> file.obstacles().isEmpty() && !file.isUnrendered())
                .toList();
        long unrendered = files.stream().filter(Examined::isUnrendered).count();
        long cannotRun = files.size() - checked.size() - unrendered;
        long lacking = checked.stream().filter(Examined::needsStandIns).count();
        long madeUp = recipes(checked)
                .filter(recipe -> !recipe.placeholders().isEmpty())
                .count();
        List<String> lines = new ArrayList<>();
        if (lacking > 0) {
            lines.add("  " + lacking + " of them can run only with stand-ins so far. The file says what each lacks.");
        }
        if (cannotRun > 0) {
            lines.add("  " + cannotRun + " of them cannot run yet. The file accepts that for now.");
        }
        neededVersion()
                .ifPresent(version -> lines.add("  Settings in "
                        + MessageText.count(
                                files.stream()
                                        .filter(file -> file.neededVersion().isPresent())
                                        .count(),
                                "job")
                        + " need another Nomad, and were not checked. "
                        + PlaceholderTexts.versionChoice(version)
                        + "."));
        if (unrendered > 0) {
            lines.add("  Not rendered: " + MessageText.count(unrendered, "template")
                    + ". The file has the commands, which nonet try will run.");
        }
        if (!ignored.isEmpty()) {
            lines.add("  Left out, since Git ignores them: " + VisibleText.of(Phrases.some(ignored)) + ".");
        }
        for (Program program : Program.values()) {
            long needing =
                    recipes(files).filter(recipe -> recipe.program() == program).count();
            if (needing > 0 && !program.isIn(environment)) {
                lines.add("  The program " + program.command + " is missing for "
                        + MessageText.count(needing, "template") + ". What to do: " + program.howToGet);
            }
        }
        lines.add("Next: ./nonet try starts them."
                + (recipes(files).findAny().isPresent() ? " A dry run checks templates only with --render." : ""));
        lines.add("None has run yet. Nomad has read " + checked.size() + " of " + MessageText.count(files.size(), "job")
                + (madeUp > 0 ? ", " + madeUp + " of them with placeholders, which the file marks with TODO." : "."));
        return lines;
    }

    private static Stream<Recipe> recipes(List<Examined> some) {
        return some.stream().flatMap(file -> file.rendering().stream()).map(Rendering::recipe);
    }
}
