package io.nonet.pipeline.internal.init;

import io.nonet.pipeline.internal.host.Sources;
import io.nonet.pipeline.internal.repository.JobSearch;
import io.nonet.pipeline.internal.repository.TemplateInputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that have the values of a template. Of each list, the later ones win. */
record ValueFiles(Sources sources) {
    private static final String OF_VALUES =
            "(?i)(?=.*(?<![a-z])(levant|var(iable)?s?|env(ironment)?s?|values|defaults?|config|dev|staging|prod(uction)?|%s)(?![a-z]))"
                    + "([^/]*/){0,2}[^/]*\\.(ya?ml|json)";
    private static final String OF_INVENTORY =
            "(([^/]*/){0,2}(group|host)_)?vars/([^/]*/)?[^/.]*(.*\\.ya?ml)?|[^/]*var(iable)?s\\.ya?ml";

    /** Whether Ansible renders it. */
    boolean isOfAnsible(Path template) {
        return sources.above(template).stream()
                .anyMatch(folder -> Stream.of(
                                "ansible.cfg",
                                "roles",
                                "group_vars",
                                "playbooks",
                                "tasks/main.yml",
                                "playbook.yml",
                                "site.yml")
                        .anyMatch(sign -> Files.exists(folder.resolve(sign))));
    }

    /** Returns the files in the folder {@code defaults} or {@code vars} of its role. */
    List<Path> ofRole(Path template, String part) {
        return sources.above(template).stream()
                .filter(folder -> folder.endsWith("templates"))
                .limit(1)
                .flatMap(folder -> sources.in(folder.resolveSibling(part), "main\\.ya?ml").stream())
                .toList();
    }

    /** Returns the files of the group {@code all} in the nearest inventory, after those of other groups and hosts that have more of these names. */
    List<Path> ofInventory(Path template, Set<String> names) {
        for (Path folder : sources.above(template)) {
            List<Path> files = sources.in(folder, OF_INVENTORY).stream()
                    .filter(file -> !ofRole(template, "vars").contains(file)
                            && !entries(file).isEmpty())
                    .toList();
            if (!files.isEmpty() || Files.exists(folder.resolve("ansible.cfg"))) {
                List<Path> all = files.stream()
                        .filter(file -> sources.name(file).matches(".*group_vars/all([./].*)?"))
                        .toList();
                return completed(
                        all.stream()
                                .filter(file -> file.resolveSibling("")
                                        .equals(all.get(0).resolveSibling("")))
                                .toList(),
                        files,
                        names);
            }
        }
        return List.of();
    }

    /** The nearest with a usual name, after others near the template that have more of these names. */
    List<Path> near(Path template, String usual, Set<String> names) {
        String stem = JobSearch.withoutEndings(String.valueOf(template.getFileName()));
        return completed(
                above(template, usual).stream().limit(1).toList(),
                above(template, OF_VALUES.formatted(Pattern.quote(stem))),
                names);
    }

    List<Path> ofEnvironment(Path template, Set<String> names) {
        return completed(
                above(template, "\\.env").stream().limit(1).toList(),
                above(template, "(envs?/)?[^/]*\\.env(\\.\\w+)?"),
                names);
    }

    private List<Path> above(Path template, String pattern) {
        return sources.above(template).stream()
                .flatMap(folder -> sources.in(folder, pattern).stream())
                .distinct()
                .toList();
    }

    private static List<Path> completed(List<Path> certain, List<Path> others, Set<String> names) {
        List<Path> chosen = new ArrayList<>(certain);
        Set<String> missing = new HashSet<>(names);
        certain.forEach(file -> missing.removeAll(entries(file).keySet()));
        for (Path file : others) {
            if (!missing.isEmpty() && missing.removeAll(entries(file).keySet())) {
                chosen.add(0, file);
            }
        }
        return chosen;
    }

    static Map<String, String> entries(Path file) {
        return TemplateInputs.values(Sources.text(file));
    }
}
