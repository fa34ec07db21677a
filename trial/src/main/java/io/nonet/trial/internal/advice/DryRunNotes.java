package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.placement.ClosedPorts;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a user should know about a job, by its file alone. */
public final class DryRunNotes {
    /** Begins the notes about services of other jobs. A released dry run keeps its notes only as texts. */
    public static final String LOOKUP = "it looks up the service ";

    private DryRunNotes() {}

    public static List<String> of(AdaptedJob job, Substitutes substitutes) {
        JobModel model = job.model();
        List<ServiceBlock> own = model.lastingServices();
        List<String> notes = new ArrayList<>(ClosedPorts.of(model));
        for (GroupBlock group : model.groups()) {
            group.lookups().stream()
                    .filter(lookup -> own.stream().noneMatch(lookup::finds)
                            && !lookup.service().matches("consul|nomad(-client)?" + (job.usesVault() ? "|vault" : "")))
                    .forEach(lookup -> notes.add(LOOKUP + lookup.service() + " in " + lookup.provider()
                            + "; try it together with the job that provides that"));
            group.boundPaths().stream()
                    .filter(path -> !job.file().needs().hostVolumes().containsKey(path))
                    .forEach(path -> notes.add("it binds " + path + ", which is made empty unless the nodes have it"));
            scaledCount(group).ifPresent(notes::add);
            notes.addAll(UnseenChanges.in(group));
            if (model.type().equals("service") && group.count() == 1) {
                notes.add("group " + group.name() + " has one instance, so it is down while that is replaced");
            }
        }
        substitutes.notChecked().forEach(thing -> notes.add("not covered: " + thing));

        return notes.stream().distinct().toList();
    }

    /** Empty unless a run of the file undoes what has scaled a group. */
    public static Optional<String> scaledCount(GroupBlock group) {
        return Optional.of("each run of the file sets group " + group.name() + " back to "
                        + Phrases.count(group.count(), "instance")
                        + ", whatever it was scaled to; remove its count, or use nomad job run -preserve-counts")
                .filter(any -> group.overridesScaling());
    }
}
