package io.nonet.cli.internal.host;

import io.nonet.observe.Observation;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.Repair;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Prints the warnings of a timeline, the repairs that Nonet makes, and what a long wait is for.
 *
 * @param withSteps whether it also prints each step that begins
 */
public record StepPrinter(Consumer<String> say, boolean withSteps) implements ObservationListener {
    @Override
    public void seen(TimedObservation<?> seen) {
        Observation observation = seen.observation();
        signOfLife(observation).ifPresent(words -> say.accept("  waiting: " + words));
        if (observation instanceof Step step && step.isWarning()) {
            say.accept("nonet: warning: " + step.description());
        } else if (observation instanceof Step step
                && step.stage() == StepStage.STARTED
                && step.id().equals(Optional.of(Repair.STEP_ID))) {
            say.accept("nonet: " + step.description() + " (--no-repair leaves this out)");
        } else if (withSteps && observation instanceof Step step && step.stage() == StepStage.STARTED) {
            say.accept("nonet: " + step.description());
        }
    }

    /** What a wait that has lasted long says about itself; empty for all else. */
    public static Optional<String> signOfLife(Observation observation) {
        return observation instanceof LogLine line
                        && line.node().equals("nonet")
                        && !line.service().equals("readiness")
                ? Optional.of(line.text())
                : Optional.empty();
    }
}
