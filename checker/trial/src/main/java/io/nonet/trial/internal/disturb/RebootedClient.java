package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.steps.Task;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.util.List;
import java.util.Optional;

/** A disturbance that cuts the power of a client, and starts it again before Nomad marks it as down. */
final class RebootedClient implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, DisturbanceEffect.HITS_CLIENT, DisturbanceEffect.ENDS_TASKS);
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        if (group.isSystem() && !group.isBatch()) {
            return Optional.of(SelectionReason.toRun(
                    "nothing reschedules an instance of " + group + " that its client cannot restore"));
        }
        return SelectionReason.ofStart(group).map(SelectionReason::toRun);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(RoundContext context) {
        NodeSpec client = context.victims.pickClient(any -> true);
        List<Task> before = PowerLoss.tasksOn(context, List.of(client));
        context.faults.withFault(context.faults.powerCut(client), () -> {});
        PowerLoss.awaitNews(context, before);
    }
}
