package io.nonet.trial.internal.disturb;

import static java.util.Objects.requireNonNull;

import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Kills several agents at once. A job that notices nothing of that has survived the loss of each. */
record LostAgents(List<AgentLoss> losses) implements Disturber {
    @Override
    public Impact impact() {
        return new Impact(
                Kind.INDIRECT,
                losses.stream().flatMap(loss -> loss.impact().traits().stream()).collect(Collectors.toSet()));
    }

    @Override
    public void run(Stage stage) {
        Map<Boolean, List<AgentLoss.Victim>> onClient = losses.stream()
                .collect(Collectors.partitioningBy(
                        loss -> loss.impact().has(Trait.HITS_CLIENT),
                        Collectors.mapping(loss -> loss.pick(stage), Collectors.toList())));
        // The leaders return while Consul still finds out about the client. If they stayed away as long, autopilot
        // would take their votes.
        lose(
                stage,
                requireNonNull(onClient.get(true)),
                () -> lose(stage, requireNonNull(onClient.get(false)), () -> {}));
        stage.faults.awaitCluster();
    }

    private static void lose(Stage stage, List<AgentLoss.Victim> victims, Runnable meanwhile) {
        if (victims.isEmpty()) {
            meanwhile.run();
            return;
        }
        stage.faults.duringClusterFaults(
                victims.stream().map(AgentLoss.Victim::fault).toList(), () -> {
                    meanwhile.run();
                    victims.forEach(victim -> victim.untilCoped().run());
                });
    }
}
