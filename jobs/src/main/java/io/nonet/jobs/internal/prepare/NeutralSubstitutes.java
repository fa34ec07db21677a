package io.nonet.jobs.internal.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.PlacementRules;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.VariablePlaceholders;
import io.nonet.jobs.internal.placement.Constraint;
import io.nonet.jobs.internal.refusals.ClientOffer;
import io.nonet.observe.internal.NoteType;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Adapts the placeholder values and dummy tasks that Nonet adds to a job, so that agents with the user's configuration ({@code --like}) do
 * not refuse them. Such a refusal would say nothing about the job.
 */
final class NeutralSubstitutes {
    private NeutralSubstitutes() {}

    /** The job without the demands on its clients that come from placeholders of variables. */
    static AdaptedJob ofVariables(AdaptedJob job, Topology topology) {
        if (job.unset().isEmpty()) {
            return job;
        }
        String hcl = job.file().hcl();
        Predicate<String> isMadeUp =
                text -> VariablePlaceholders.mayHaveMade(text, hcl) && !hcl.contains('"' + text + '"');
        JobModel model = job.model();
        JobNeeds needs = job.file().needs();
        JobEditor editor = new JobEditor(job.spec());
        ObjectNode json = editor.at(model.origin());
        if (model.datacenters().stream().anyMatch(isMadeUp)) {
            topology.datacenters().forEach(json.putArray("Datacenters")::add);
        }
        if (isMadeUp.test(model.nodePool())) {
            json.put("NodePool", "all");
        }
        if (isMadeUp.test(model.region())) {
            json.remove("Region");
        }
        for (GroupBlock group : model.groups()) {
            group.ports().stream()
                    .filter(port -> isMadeUp.test(port.hostNetwork()))
                    .forEach(port -> editor.at(port.origin()).remove("HostNetwork"));
            for (String volume : group.hostVolumes()) {
                if (isMadeUp.test(volume) && !needs.sharing().containsKey(volume)) {
                    needs = needs.withSharing(
                            volume, group.count() == 1 ? JobNeeds.Sharing.ONE : JobNeeds.Sharing.EACH);
                }
            }
        }
        editor.remove(model.groups().stream()
                .flatMap(group -> group.placement().constraints().stream())
                .filter(rule -> Constraint.of(rule)
                                .property()
                                .filter(ClientOffer::isInFiles)
                                .isPresent()
                        && !rule.operator().startsWith("distinct_")
                        && isMadeUp.test(rule.right()))
                .map(PlacementRules.Rule::origin)
                .toList());
        return editor.spec().equals(job.spec()) && needs.equals(job.file().needs())
                ? job
                : job.with(
                        needs,
                        editor.spec(),
                        SubstituteNotes.ofGaps(
                                NoteType.SETTING_LEFT_OUT,
                                List.of(
                                        "Whether your clients suit the job depends on a variable without a value. Give it one with --var.")));
    }

    /** A stand-in that runs in Docker in place of another engine mounts nothing, unless all clients let Docker do that. */
    static AdaptedJob ofDrivers(AdaptedJob job, Topology topology) {
        if (ClientOffer.allowVolumes(topology)) {
            return job;
        }
        JobEditor editor = new JobEditor(job.spec());
        List<TaskBlock> written = JobReader.read(job.written()).tasks();
        List<String> changes = new ArrayList<>();
        for (int i = 0; i < written.size(); i++) {
            TaskBlock task = job.model().tasks().get(i);
            if (!task.mounts().isEmpty() && !task.driver().equals(written.get(i).driver())) {
                editor.at(task.settings().get().origin()).remove(List.of("volumes", "mount", "mounts"));
                changes.add(GivenValues.hide(job.file(), "task " + task.name() + ": runs without its mounts"));
            }
        }
        AdaptedJob changed = job.with(job.file().needs(), editor.spec(), SubstituteNotes.of(changes));
        return new AdaptedJob(
                job.file(),
                changed.spec(),
                changed.substitutes(),
                job.unset(),
                changed.model(),
                job.written(),
                job.newerNeeds());
    }
}
