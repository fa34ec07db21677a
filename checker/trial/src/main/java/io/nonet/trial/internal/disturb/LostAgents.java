package io.nonet.trial.internal.disturb;

import static java.util.Objects.requireNonNull;

import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A disturbance that kills several agents at once, to save time. A job that is not affected by that has survived the loss of each.
 *
 * <p>If anything happens to a job, the agents are lost one by one until one is to blame, then the rest together, and only these repeats
 * count. A job that survives each loss, but not all at once, gets a warning. After a safety violation nothing is repeated, and all of them
 * fail.
 */
record LostAgents(List<AgentLoss> losses) implements DisturbanceAction {
    @Override
    public Impact impact() {
        return new Impact(
                Kind.INDIRECT,
                losses.stream()
                        .flatMap(loss -> loss.impact().effects().stream())
                        .collect(Collectors.toSet()));
    }

    @Override
    public void run(RoundContext context) {
        Map<Boolean, List<AgentLoss.Victim>> onClient = losses.stream()
                .collect(Collectors.partitioningBy(
                        loss -> loss.impact().has(DisturbanceEffect.HITS_CLIENT),
                        Collectors.mapping(loss -> loss.pick(context), Collectors.toList())));
        // The leaders return while Consul still finds out about the client. If they stayed away as long, autopilot
        // would take their votes.
        lose(
                context,
                requireNonNull(onClient.get(true)),
                () -> lose(context, requireNonNull(onClient.get(false)), () -> {}));
        context.faults.awaitCluster();
    }

    private static void lose(RoundContext context, List<AgentLoss.Victim> victims, Runnable meanwhile) {
        if (victims.isEmpty()) {
            meanwhile.run();
            return;
        }
        context.faults.duringClusterFaults(
                victims.stream().map(AgentLoss.Victim::fault).toList(), () -> {
                    meanwhile.run();
                    victims.forEach(victim -> victim.untilCoped().run());
                });
    }
}
