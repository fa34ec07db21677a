package io.nonet.jobs.internal.refusals;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.support.internal.VisibleText;

/**
 * A reason why an agent with the user's own configuration ({@code --like}) would refuse a block of a job.
 *
 * @param words what the block asks for, and the agent's setting that decides it
 */
record Objection(Origin block, String words) {
    /** @param who such as {@code your clients} */
    Obstacle by(String who) {
        return Obstacle.at(block, who + " would refuse this: " + VisibleText.of(words));
    }
}
