package io.nonet.cli.trial;

import io.nonet.cli.command.Table;
import io.nonet.observe.internal.FindingType;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.FindingText;
import io.nonet.pipeline.internal.repository.JobSearch;
import io.nonet.pipeline.internal.repository.YamlText;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.trial.internal.advice.DryRunNotes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The {@code nonet.yaml} that {@code nonet init} writes for some job files. */
record FirstFile(List<Examined> files) {
    static final String SCHEMA = "nonet.schema.json";

    private static final String HEAD = """
            # yaml-language-server: $schema=%s
            # The jobs of this repository. "nonet try" tries them all, and "nonet try --changed main" those that a branch changes.
            # Each option of "nonet try" about a job is a key here: --var image=web:1 is var: {image: "web:1"}.

            # These hold for all jobs, and each job can differ.
            defaults:
              # A small server runs in place of each task, and values that a job lacks are made up.
              stand-ins: true
              # The jobs are only started. Remove this line to disturb them, too: that takes one or two minutes for each.
              against: none

            jobs:
            """.formatted(SCHEMA);

    /** Such names say nothing without their folder. */
    private static final Set<String> COMMON_NAMES =
            Set.of("nomad", "job", "jobs", "main", "deploy", "app", "conf", "config");

    private static final int COMMENT_WIDTH = 120;

    /**
     * A job file with its dry runs.
     *
     * @param path from the folder of {@code nonet.yaml}
     */
    record Examined(String path, DryRun asItIs, DryRun withStandIns) {}

    String text() {
        Set<String> used = new HashSet<>();
        Map<String, Long> shortNames =
                files.stream().collect(Collectors.groupingBy(file -> shortName(file.path()), Collectors.counting()));
        StringBuilder text = new StringBuilder(HEAD);
        for (Examined file : files) {
            String name = shortNames.getOrDefault(shortName(file.path()), 0L) == 1
                    ? shortName(file.path())
                    : JobSearch.withoutEndings(file.path());
            text.append("  " + YamlText.of(used.add(name) ? name : "./" + file.path()) + ":\n");
            entry(file).forEach(line -> text.append("    " + line + "\n"));
        }
        return text.toString();
    }

    private static String shortName(String path) {
        List<String> names = List.of(JobSearch.withoutEndings(path).split("/", -1));
        return names.stream()
                .filter(name -> !COMMON_NAMES.contains(name))
                .reduce((outer, inner) -> inner)
                .orElse(names.get(names.size() - 1));
    }

    private static List<String> entry(Examined file) {
        List<String> lines = new ArrayList<>(List.of("files: " + YamlText.of(file.path())));
        List<String> always = file.withStandIns().missing();
        always.forEach(lack -> lines.addAll(comment("It cannot run: ", lack.replace(file.path() + ": ", ""))));
        file.asItIs().missing().stream()
                .filter(lack -> !always.contains(lack))
                .forEach(lack ->
                        lines.addAll(comment("Without stand-ins it lacks: ", lack.replace(file.path() + ": ", ""))));
        file.withStandIns().notes().stream()
                .filter(note -> note.startsWith(DryRunNotes.LOOKUP))
                .forEach(note -> lines.addAll(comment("Note: ", note)));
        if (!always.isEmpty()) {
            lines.add("accept:");
            always.stream()
                    .flatMap(lack -> FindingText.errors(lack).stream())
                    .map(FindingText::partOf)
                    .distinct()
                    .flatMap(part -> new Accepted(
                                    List.of(FindingType.CANNOT_RUN.id()),
                                    List.of(),
                                    part,
                                    "It was so when nonet init wrote this file.",
                                    0)
                            .yaml().stream())
                    .forEach(line -> lines.add("  " + line));
        }
        return lines;
    }

    private static List<String> comment(String lead, String text) {
        List<String> lines = (lead + text)
                .lines()
                .flatMap(line -> Table.wrap(line.strip(), COMMENT_WIDTH).stream())
                .toList();
        return IntStream.range(0, lines.size())
                .mapToObj(i -> YamlText.comment((i == 0 ? "" : "  ") + lines.get(i)))
                .toList();
    }

    /** How many lack something, in sentences. */
    List<String> summary() {
        long cannotRun =
                files.stream().filter(file -> !file.withStandIns().canRun()).count();
        long lacking = files.stream()
                .filter(file -> file.withStandIns().canRun() && !file.asItIs().canRun())
                .count();
        List<String> lines = new ArrayList<>();
        if (lacking > 0) {
            lines.add("  " + lacking + " of them can run only with stand-ins so far. The file says what each lacks.");
        }
        if (cannotRun > 0) {
            lines.add("  " + cannotRun + " of them cannot run yet. The file says why, and accepts that for now.");
        }
        return lines;
    }
}
