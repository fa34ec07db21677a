package io.nonet.trial.internal.run;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.disturb.DisturbanceAction;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.disturb.NodeNeeds;
import io.nonet.trial.internal.disturb.SelectionReason;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Members;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the additional disturbances that the contents of job files make relevant, beyond those that every job gets. */
public final class FileChoice {
    private final Map<Disturbance, SelectionReason> selectionReasons = new EnumMap<>(Disturbance.class);

    public FileChoice(List<Group> groups, Topology topology) {
        Members members = new Members(groups);
        for (Disturbance one : Disturbance.values()) {
            DisturbanceAction action = DisturbanceActions.of(one);
            groups.stream()
                    .flatMap(group -> action.selectionReason(group, members).stream())
                    .max(Comparator.comparing(SelectionReason::isDefault)
                            .thenComparing(found -> !found.isForAvailability()))
                    .filter(any -> whyPointless(action, topology, groups).isEmpty())
                    .map(found -> NodeNeeds.lackIn(one, topology).isPresent()
                            ? new SelectionReason(found.reason(), false)
                            : found)
                    .ifPresent(found -> selectionReasons.put(one, found));
        }
    }

    /** Returns the disturbances that a trial runs unasked, each with its reason. */
    Map<Disturbance, String> defaults(Limits limits) {
        Map<Disturbance, String> reasons = new EnumMap<>(Disturbance.class);
        selectionReasons.forEach((one, selectionReason) -> {
            if (selectionReason.isDefault() && !(limits.recovery() && selectionReason.isForAvailability())) {
                reasons.put(one, selectionReason.reason());
            }
        });
        return reasons;
    }

    /** Returns for "Out of scope" each disturbance that is not among these, with the option that tries it. */
    Map<Disturbance, String> leftOutBy(Collection<Disturbance> chosen) {
        Map<Disturbance, String> lines = new EnumMap<>(Disturbance.class);
        selectionReasons.forEach((one, selectionReason) -> lines.put(
                one,
                one.label() + ", although " + selectionReason.reason() + " (nonet try --against " + one.label() + ")"));
        lines.keySet().removeAll(chosen);
        return lines;
    }

    /** What a trial would run by default and what it would leave out, in notes of a dry run. */
    public List<String> notes() {
        Map<Disturbance, String> added = defaults(Limits.DEFAULT);
        Set<Disturbance> withRecovery = defaults(Limits.DEFAULT.withRecovery()).keySet();
        return Stream.concat(
                        added.entrySet().stream()
                                .map(one -> "by default it also gets "
                                        + one.getKey().label()
                                        + (withRecovery.contains(one.getKey()) ? "" : " (not with --recovery)")
                                        + ", since " + one.getValue()),
                        leftOutBy(added.keySet()).values().stream().map("by default it does not get "::concat))
                .toList();
    }

    static Optional<String> whyPointless(DisturbanceAction action, Topology topology, List<Group> groups) {
        if (groups.stream().anyMatch(Group::isBatch)) {
            if (!action.suitsBatchJobs()) {
                return Optional.of("it does not apply to a batch job");
            }
            if (action.impact().has(DisturbanceEffect.TAKES_CLIENT_AWAY)
                    && groups.stream().allMatch(Group::isSystem)) {
                return Optional.of("the work of a sysbatch job goes with its client");
            }
        }
        return action.whyPointless(topology, groups);
    }
}
