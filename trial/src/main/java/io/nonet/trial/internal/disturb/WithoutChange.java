package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.round.Impact;

/** Starts all work anew on today's cluster, so that what fails already is not blamed on the change. */
record WithoutChange(Rehearsal rehearsal) implements Disturber {
    @Override
    public Impact impact() {
        return ChangeRollout.IMPACT;
    }

    @Override
    public void run(Stage stage) {
        stage.notes.tookEffect("each group was started anew");
        stage.story
                .step("start each group anew without the change", () -> rehearsal.work.startAnew(stage))
                .ifPresent(problem -> {
                    throw new InconclusiveException(
                            "This fails without the change, so the change was not rehearsed. " + problem);
                });
        stage.story.step("read what the cluster has stored", rehearsal.state::keepWhatLasts);
    }
}
