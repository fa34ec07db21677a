package io.nonet.scenarios.workload;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.NewerSetting.Treatment;
import io.nonet.jobs.internal.edit.NewerSyntax.Use;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PlacementRules;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.standin.MadeUp;
import io.nonet.jobs.internal.template.TemplateData;
import io.nonet.jobs.internal.template.TemplateSyntax;
import io.nonet.topology.VersionFacts;
import io.nonet.topology.VersionRange;
import io.nonet.topology.Versions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Says what the default version of Nomad has got of a job that was written for a newer one. */
final class NewerJob {
    private NewerJob() {}

    /** Whether Nomad has understood the syntax of a file, and refuses a name in it. */
    static boolean mayExplain(String error) {
        return error.matches("(?s).*(Unsupported (argument|block type)|Duplicate identity block).*");
    }

    /** Without the templates that call newer functions, and the constraints on a newer version. No stand-in could start with them. */
    static JobSpec withoutNewerNeeds(JobSpec spec, JobModel job, Consumer<Use> found) {
        JobEditor editor = new JobEditor(spec);
        for (TemplateBlock template : job.templates()) {
            TemplateSyntax syntax = template.content().get().syntax();
            if (syntax.error().isEmpty() && syntax.unknownFunctions().isEmpty()) {
                syntax.newerFunctions().forEach((name, versions) -> {
                    found.accept(new Use(
                            Treatment.NEED,
                            "a template with the function " + name,
                            template.origin().line(),
                            versions));
                    editor.setText(template, "# " + TemplateData.PLACEHOLDER + "\n");
                });
            }
        }
        List<Origin> constraints = new ArrayList<>();
        for (PlacementRules.Rule rule : job.groups().stream()
                .flatMap(group -> group.placement().constraints().stream())
                .filter(one -> one.left().equals("${attr.nomad.version}"))
                .distinct()
                .toList()) {
            VersionFacts.suggestedNomad().stream()
                    .filter(version -> Constraint.of(rule).holds(Optional.of(version)))
                    .findFirst()
                    .filter(version -> !version.equals(Versions.DEFAULT.nomad()))
                    .ifPresent(version -> {
                        found.accept(new Use(
                                Treatment.NEED,
                                "a constraint on its version",
                                rule.origin().line(),
                                new VersionRange(">= " + version.replaceFirst("\\.\\d+$", ""))));
                        constraints.add(rule.origin());
                    });
        }
        editor.remove(constraints);
        return editor.spec();
    }

    static Substitutes substitutes(List<Use> uses) {
        List<String> madeUp = new ArrayList<>(words(uses, use -> use.treatment() == Treatment.TRANSLATE));
        List<String> leftOut = words(uses, use -> use.treatment() != Treatment.TRANSLATE);
        if (!leftOut.isEmpty()) {
            madeUp.add("a file for Nomad " + Versions.DEFAULT.nomad() + ", without " + String.join(", ", leftOut));
        }
        String version = NeededVersion.accepting(
                        uses.stream().map(Use::versions).toList())
                .orElseThrow();
        Map<String, String> needs = new LinkedHashMap<>();
        uses.stream()
                .filter(use -> use.treatment() == Treatment.NEED)
                .forEach(use -> needs.putIfAbsent(
                        use.words(),
                        "line " + use.line() + ": " + use.words() + " needs Nomad "
                                + NeededVersion.inWords(use.versions()) + ". " + MadeUp.versionChoice(version)));
        return new Substitutes(false, madeUp, List.copyOf(needs.values()));
    }

    /** Each setting once, with its lines. */
    private static List<String> words(List<Use> uses, Predicate<Use> which) {
        Map<String, String> lines = new LinkedHashMap<>();
        uses.stream()
                .filter(which)
                .forEach(use ->
                        lines.merge(use.words(), Integer.toString(use.line()), (some, more) -> some + ", " + more));
        return lines.entrySet().stream()
                .map(one ->
                        one.getKey() + (one.getValue().contains(",") ? " (lines " : " (line ") + one.getValue() + ")")
                .toList();
    }
}
