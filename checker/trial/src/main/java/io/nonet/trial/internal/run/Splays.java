package io.nonet.trial.internal.run;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.scenarios.workload.Substitutes;
import java.util.List;

/**
 * When the input of a template changes, Nomad restarts each instance at a random moment of the {@code splay}. So that luck decides no
 * verdict, a trial takes the worst of those draws, which is the same moment for all.
 */
final class Splays {
    private Splays() {}

    /** @param versions all that the trial runs. A template must stay equal in them, or Nomad would replace its tasks in a release */
    static List<AdaptedJob> removed(List<AdaptedJob> jobs, List<AdaptedJob> versions) {
        return jobs.stream().map(job -> removed(job, versions)).toList();
    }

    private static AdaptedJob removed(AdaptedJob job, List<AdaptedJob> versions) {
        List<TemplateBlock> templates = job.model().groups().stream()
                .filter(group -> !job.model().isBatch()
                        && !group.lastingServices().isEmpty()
                        && (job.model().isSystem() || isNeverSingle(job, group, versions)))
                .flatMap(group -> group.templates().stream())
                .filter(template -> template.changeMode().equals("restart")
                        && (template.isInFile() || !template.calls().isEmpty()))
                .toList();
        if (templates.isEmpty()) {
            return job;
        }
        JobEditor editor = new JobEditor(job.spec());
        templates.forEach(template -> editor.at(template.origin()).put("Splay", 0));
        JobSpec spec = editor.spec();
        String words =
                "a splay of 0 for templates that restart their task: Nomad may draw the same moment for all instances";
        return new AdaptedJob(
                job.file(),
                spec,
                job.substitutes().and(new Substitutes(false, List.of(words), List.of())),
                job.unset(),
                JobReader.read(spec, job.file().name(), job.file().hcl()),
                job.written(),
                job.newerNeeds());
    }

    private static boolean isNeverSingle(AdaptedJob job, GroupBlock group, List<AdaptedJob> versions) {
        return versions.stream()
                .filter(other -> other.model().id().equals(job.model().id()))
                .flatMap(other -> other.model().groups().stream())
                .noneMatch(other -> other.name().equals(group.name()) && other.count() == 1);
    }
}
