package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.edit.LeftOutValues;
import io.nonet.jobs.internal.edit.NewerSetting;
import io.nonet.jobs.internal.edit.NewerSetting.Treatment;
import io.nonet.jobs.internal.edit.NewerSyntax.Use;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.PlacementRules;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.parse.NeededVersion;
import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.standin.PlaceholderTexts;
import io.nonet.jobs.internal.template.TemplateSyntax;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.internal.NoteType;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Tells which parts of a job were changed or left out because the job was written for a newer Nomad than Nonet's default version. */
final class NewerJob {
    private static final String SINGLE_WRITER = "single-node-single-writer";

    private NewerJob() {}

    /**
     * The job with its {@link LeftOutValues}.
     *
     * @throws JobFileException if Nomad cannot evaluate one, as when it reads a file that does not exist
     */
    static JobSpec withLeftOutValues(JobFile file, List<String> unset, Function<JobFile, JobSpec> parser) {
        LeftOutValues values = new LeftOutValues(file.hcl(), unset);
        try {
            return parser.apply(JobSource.of(file).withText(values.text()));
        } catch (JobFileException e) {
            throw new JobFileException(
                    values.withOriginalLines(FailureWords.reason(e), file.name())
                            .replaceAll(".*(-hcl1|Unsuitable value: value must be known).*\\n?", "")
                            .strip(),
                    e);
        }
    }

    /** The host volumes that admit one writer, of which the job may ask more: {@code hostVolumeIsAvailable} in Nomad's scheduler. */
    static List<GroupBlock.Volume> contendedVolumes(JobSpec spec, JobFile file) {
        JobModel job = JobReader.read(spec, file.name(), file.hcl());
        JsonNode json = spec.json();
        List<GroupBlock.Volume> found = new ArrayList<>();
        for (GroupBlock group : job.groups()) {
            for (GroupBlock.Volume volume : group.volumes()) {
                boolean isExclusive = !volume.isCsi()
                        && !volume.isPerAllocation()
                        && json.at(volume.origin().pointer())
                                .path("AccessMode")
                                .asText()
                                .equals(SINGLE_WRITER);
                if (isExclusive && writers(job, volume.source()) > (volume.isReadOnly() ? 0 : 1)) {
                    found.add(volume);
                }
            }
        }
        return found;
    }

    private static int writers(JobModel job, String source) {
        return job.groups().stream()
                .filter(group -> group.volumes().stream()
                        .anyMatch(volume -> volume.source().equals(source) && !volume.isReadOnly()))
                .mapToInt(group -> group.count()
                        + (job.isEverywhere() ? 0 : group.update().canary().orElse(0)))
                .sum();
    }

    static Use singleWriter(GroupBlock.Volume volume) {
        return new Use(
                Treatment.NEED,
                "access_mode = \"" + SINGLE_WRITER + "\" with a canary or a second instance",
                volume.origin().line(),
                NewerSetting.at("volume.access_mode").orElseThrow().versions());
    }

    /** Returns the job without the templates that call newer functions, and the constraints on a newer version. No stand-in could start with them. */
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
                    editor.setText(template, "# " + TemplateValues.PLACEHOLDER + "\n");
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

    /** The settings without which only stand-ins can run, each once. */
    static List<Obstacle> needs(String file, List<Use> uses) {
        String version = NeededVersion.accepting(
                        uses.stream().map(Use::versions).toList())
                .orElseThrow();
        Map<String, Obstacle> needs = new LinkedHashMap<>();
        for (Use use : uses) {
            if (use.treatment() == Treatment.NEED) {
                String statement = use.words() + " needs Nomad " + NeededVersion.inWords(use.versions()) + ". "
                        + PlaceholderTexts.versionChoice(version);
                needs.putIfAbsent(
                        use.words(),
                        Obstacle.at(new Origin("", file, use.line()), statement).needing(Optional.of(version)));
            }
        }
        return List.copyOf(needs.values());
    }

    static Substitutes substitutes(List<Use> uses, List<Obstacle> needs) {
        List<String> madeUp = new ArrayList<>(words(uses, use -> use.treatment() == Treatment.TRANSLATE));
        List<String> leftOut = words(uses, use -> use.treatment() != Treatment.TRANSLATE);
        if (!leftOut.isEmpty()) {
            madeUp.add("a file for Nomad " + Versions.DEFAULT.nomad() + ", without " + String.join(", ", leftOut));
        }
        List<String> gaps = new ArrayList<>(needs.stream().map(Obstacle::text).toList());
        NeededVersion.accepting(uses.stream().map(Use::versions).toList())
                .ifPresent(version -> words(uses, use -> use.treatment() == Treatment.CAVEAT)
                        .forEach(setting -> gaps.add("Nonet leaves out " + setting + ", which needs a newer Nomad. "
                                + PlaceholderTexts.versionChoice(version) + ".")));
        return SubstituteNotes.of(madeUp).and(SubstituteNotes.ofGaps(NoteType.SETTING_LEFT_OUT, gaps));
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
