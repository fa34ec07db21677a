package io.nonet.trial.internal.disturb;

import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.observe.Task;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Trait;
import java.util.List;
import java.util.Optional;

/** Cuts the power of a client, which is back before Nomad has given it up. */
final class RebootedClient implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, Trait.HITS_CLIENT, Trait.ENDS_TASKS);
    }

    @Override
    public Optional<Occasion> occasion(Group group, Members all) {
        if (group.isSystem() && !group.isBatch()) {
            return Optional.of(
                    Occasion.toRun("nothing reschedules an instance of " + group + " that its client cannot restore"));
        }
        return Occasion.ofStart(group).map(Occasion::toRun);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(Stage stage) {
        NodeSpec client = stage.victims.pickClient(any -> true);
        List<Task> before = PowerLoss.tasksOn(stage, List.of(client));
        stage.faults.withFault(stage.faults.powerCut(client), () -> {});
        PowerLoss.awaitNews(stage, before);
    }
}
