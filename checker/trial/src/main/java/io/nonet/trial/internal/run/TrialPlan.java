package io.nonet.trial.internal.run;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.disturb.DisturbanceAction;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.disturb.NodeNeeds;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Says for each requested disturbance, such as a drain, whether a trial runs it, or why it is skipped. */
public record TrialPlan(List<Disturbance> runs, List<Skip> skips) {
    public TrialPlan {
        runs = List.copyOf(runs);
        skips = List.copyOf(skips);
    }

    /**
     * A disturbance that does not run.
     *
     * @param isNamed whether the user asked for it by name; then the trial cannot pass
     * @param lack the nodes that it needs; empty if it has another reason
     */
    public record Skip(Disturbance disturbance, boolean isNamed, String because, Optional<String> lack) {
        @Override
        public String toString() {
            return disturbance.label() + " was skipped, because " + because;
        }
    }

    /** As far as the nodes tell, which is known before a job is read. */
    public static TrialPlan of(Selection selection, Topology topology) {
        return plan(selection, topology, any -> Optional.empty());
    }

    public static TrialPlan of(Selection selection, Topology topology, List<Group> groups) {
        return plan(selection, topology, action -> FileChoice.whyPointless(action, topology, groups));
    }

    /** Makes the plan for jobs that do not differ from their old versions. */
    static TrialPlan ofUnchanged(Selection selection, Topology topology, List<Group> groups) {
        return plan(
                selection,
                topology,
                action -> action.impact().has(DisturbanceEffect.CHANGES_FILE)
                        ? Optional.of("the old version is the same job as the new one")
                        : FileChoice.whyPointless(action, topology, groups));
    }

    private static TrialPlan plan(
            Selection selection, Topology topology, Function<DisturbanceAction, Optional<String>> whyPointless) {
        List<Disturbance> runs = new ArrayList<>();
        List<Skip> skips = new ArrayList<>();
        for (Disturbance one : selection.all()) {
            DisturbanceAction action = DisturbanceActions.of(one);
            Optional<String> lack = NodeNeeds.lackIn(one, topology);
            lack.map(nodes -> "it needs " + nodes)
                    .or(() -> Optional.of("no old version was given (--from)")
                            .filter(any -> Selection.OF_RELEASE.contains(one) && !selection.hasOldVersion()))
                    .or(() -> whyPointless.apply(action))
                    .ifPresentOrElse(
                            because -> skips.add(new Skip(one, selection.named().contains(one), because, lack)),
                            () -> runs.add(one));
        }
        return new TrialPlan(runs, skips);
    }

    /** Returns a text such as {@code drained-client needs 2 nomad-clients}, for each that lacks nodes; empty if none does. */
    public Optional<String> lacks() {
        return skips.stream()
                .flatMap(skip -> skip.lack().map(nodes -> skip.disturbance().label() + " needs " + nodes).stream())
                .reduce((some, more) -> some + ", " + more);
    }
}
