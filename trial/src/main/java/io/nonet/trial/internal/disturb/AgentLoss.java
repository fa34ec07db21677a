package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;

/** Kills one agent, which must not touch any task. Several can share a round: see {@link LostAgents}. */
public interface AgentLoss extends Disturber {
    /**
     * An agent to kill.
     *
     * @param untilCoped waits until the cluster does without it
     */
    record Victim(Fault fault, Runnable untilCoped) {}

    Victim pick(Stage stage);

    @Override
    default void run(Stage stage) {
        Victim victim = pick(stage);
        stage.faults.withClusterFault(victim.fault(), victim.untilCoped());
    }
}
