package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.JobModel;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Writes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Applies some of the verdict's rules where no disturbance was run and recorded, as in a dry run. */
public final class WithoutRound {
    private WithoutRound() {}

    /** The records that these groups were seen to lose before a round broke off. */
    public static List<Finding> lostWrites(List<Group> groups, Map<ServiceProbe, Writes> readings, Limits limits) {
        List<Finding> found = new ArrayList<>();
        for (Group group : groups) {
            readings.forEach((probe, writes) -> {
                if (probe.reaches(group) && !limits.caches().contains(probe.service())) {
                    DataRules.LostWrites.loss(probe, writes)
                            .ifPresent(loss -> found.add(Findings.at(groups, group.origin(), loss)));
                }
            });
        }
        return List.copyOf(found);
    }

    /** What follows from the file alone: the changes that a failure during a drain or an update would lead to. */
    public static List<Advice> advice(JobModel job, String nomad) {
        Members members = new Members(job.groups().stream()
                .map(block -> Group.of(job, block, block.count(), nomad))
                .toList());
        return members.all().stream()
                .filter(group -> !group.services().isEmpty() && !job.isBatch())
                .flatMap(group -> Stream.of(DisturbanceEffect.DRAINS, DisturbanceEffect.UPDATES)
                        .map(effect -> supposed(job, group, effect, members.instancesLike(group))))
                .flatMap(symptoms -> Report.of(SettingsRules.ALL, symptoms).advice().stream())
                // The later sentences tell what was seen.
                .map(one -> new Advice(
                        one.stanza(),
                        one.why().replaceFirst("(?<=\\.) .*", ""),
                        one.lines(),
                        one.location(),
                        one.edit()))
                .distinct()
                .toList();
    }

    private static Symptoms supposed(JobModel job, Group group, DisturbanceEffect effect, int instances) {
        Set<Symptom> all = job.isSystem() ? Set.of(Symptom.FAILED) : Set.of(Symptom.FAILED, Symptom.NOT_RECOVERED);
        return new Symptoms(group, Impact.of(Kind.GRACEFUL, effect), List.of(), instances, Optional.empty(), all);
    }
}
