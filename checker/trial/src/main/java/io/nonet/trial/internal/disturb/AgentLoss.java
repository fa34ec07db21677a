package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;

/** A disturbance that kills one Consul or Nomad agent, which must not affect any task. Several can run at once: see {@link LostAgents}. */
public interface AgentLoss extends DisturbanceAction {
    /**
     * An agent to kill.
     *
     * @param untilCoped waits until the cluster does without it
     */
    record Victim(Fault fault, Runnable untilCoped) {}

    Victim pick(RoundContext context);

    @Override
    default void run(RoundContext context) {
        Victim victim = pick(context);
        context.faults.withClusterFault(victim.fault(), victim.untilCoped());
    }
}
