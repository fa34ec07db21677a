package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.round.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the hints about a job that follow from its file alone, without running it. */
public final class DryRunNotes {
    /** Begins the notes about services of other jobs. A dry run keeps its notes only as texts. */
    public static final String LOOKUP = "it looks up the service ";

    private DryRunNotes() {}

    public static List<String> of(AdaptedJob job, Substitutes substitutes) {
        JobModel model = job.model();

        List<String> notes = new ArrayList<>();
        for (GroupBlock group : model.groups()) {
            notes.addAll(lookups(group, List.of(job)));
            group.boundPaths().stream()
                    .filter(path -> !job.file().needs().hostVolumes().containsKey(path))
                    .forEach(path -> notes.add("it binds " + path + ", which is made empty unless the nodes have it"));
            scaledCount(group).ifPresent(notes::add);
            notes.addAll(UnseenChanges.in(group));
        }
        substitutes.notChecked().forEach(thing -> notes.add("not covered: " + thing));
        Findings.texts(substitutes.gaps()).forEach(gap -> notes.add("a trial will not pass: " + gap));

        return notes.stream().distinct().toList();
    }

    /** One for each service that a group looks up, and that neither these jobs nor the agents provide. */
    public static List<String> lookups(GroupBlock group, List<AdaptedJob> jobs) {
        List<ServiceBlock> provided = jobs.stream()
                .flatMap(job -> job.model().lastingServices().stream())
                .toList();
        String ofAgents = "consul|nomad(-client)?" + (jobs.stream().anyMatch(AdaptedJob::usesVault) ? "|vault" : "");
        return group.lookups().stream()
                .filter(lookup -> provided.stream().noneMatch(service -> service.isFoundBy(lookup))
                        && !lookup.service().matches(ofAgents))
                .map(lookup -> LOOKUP + lookup.service() + " in " + lookup.provider()
                        + "; try it together with the job that provides that")
                .toList();
    }

    /** Empty unless a run of the file undoes what has scaled a group. */
    public static Optional<String> scaledCount(GroupBlock group) {
        return Optional.of("each run of the file sets group " + group.name() + " back to "
                        + MessageText.count(group.count(), "instance")
                        + ", whatever it was scaled to; remove its count, or use nomad job run -preserve-counts")
                .filter(any -> group.overridesScaling());
    }
}
