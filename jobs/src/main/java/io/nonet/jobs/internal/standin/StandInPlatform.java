package io.nonet.jobs.internal.standin;

import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.PlacementRules;
import io.nonet.jobs.internal.placement.Constraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Lets test clients satisfy a job's constraints on another operating system or processor. The constraint then asks for a {@code meta} key
 * in place of the attribute.
 */
final class StandInPlatform {
    private static final boolean IS_ARM = System.getProperty("os.arch", "").matches("aarch64|arm64");

    /** The real values of each attribute, that of the nodes first. No client at all meets a mistyped one. */
    private static final Map<String, List<String>> VALUES = new TreeMap<>(Map.of(
            "kernel.name", List.of("linux", "windows", "darwin", "freebsd"),
            "cpu.arch", List.of(IS_ARM ? "arm64" : "amd64", "amd64", "arm64", "arm"),
            "kernel.arch", List.of(IS_ARM ? "aarch64" : "x86_64", "x86_64", "aarch64", "armv7l")));

    private StandInPlatform() {}

    static void adapt(JobModel job, JobEditor editor, Consumer<String> change) {
        VALUES.forEach((attribute, values) -> {
            List<PlacementRules.Rule> rules = job.groups().stream()
                    .flatMap(group -> group.placement().constraints().stream())
                    .filter(rule -> rule.left().equals("${attr." + attribute + "}")
                            && !rule.operator().startsWith("distinct_"))
                    .filter(rule -> values.stream().anyMatch(value -> holds(rule, value)))
                    .toList();
            if (!rules.stream().allMatch(rule -> holds(rule, values.get(0)))) {
                change.accept("clients that only claim the " + attribute + " that the job asks for");
                rules.forEach(rule -> editor.at(rule.origin()).put("LTarget", "${meta.stand-in." + attribute + "}"));
            }
        });
    }

    private static boolean holds(PlacementRules.Rule rule, String value) {
        return Constraint.of(rule).holds(Optional.of(value));
    }
}
