package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.change.Lookups;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.round.Impact;
import java.time.Instant;

/**
 * The first step of {@code nonet rehearse}. It does the restarts of the change with the current files, so that what fails anyway is not
 * blamed on the change.
 */
record BaselineRollout(Rehearsal rehearsal) implements DisturbanceAction {
    @Override
    public Impact impact() {
        return ChangeRollout.IMPACT;
    }

    @Override
    public void run(RoundContext context) {
        Instant begin = context.cluster.timeline().instant();
        context.notes.tookEffect("the agents were restarted without the change, and each group was started anew");
        ChangeSteps steps = new ChangeSteps(context, rehearsal);
        new Restarts(context, steps, rehearsal, false).run();
        rehearsal.recoversByItself = steps.failure().isEmpty() && steps.recovers();
        steps.startAnew();
        steps.failure().ifPresent(failure -> {
            throw new InconclusiveException(
                    "This fails without the change, so the change was not rehearsed. " + failure.problem());
        });
        context.story.step("read what the cluster has stored", rehearsal.state::keepWhatLasts);
        rehearsal.usualFailures = ChangeOutage.soFar(context);
        rehearsal.lookups = context.story.step(
                "look up the jobs' services",
                () -> Lookups.working(
                        context.cluster,
                        context.jobs.all.stream().map(job -> job.model).toList()));
        rehearsal.errors.takeAsUsual(begin);
    }
}
