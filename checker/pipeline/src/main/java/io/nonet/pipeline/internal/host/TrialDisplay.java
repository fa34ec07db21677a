package io.nonet.pipeline.internal.host;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.Disturbance;
import java.util.List;
import java.util.Optional;

/** Shows the progress of a trial ({@code nonet try}) to the user. Thread-safe. */
public interface TrialDisplay {
    /** Follows the steps of one more cluster, which takes these disturbances. */
    Lane follow(Timeline timeline, List<Disturbance> share);

    /** The display of one cluster. */
    interface Lane {
        void begins(List<Disturbance> round);

        /** What its present wait has last reported as missing; empty if nothing. */
        Optional<String> waitsFor();

        void ends();
    }

    /** A disturbance has its result for each job. */
    void tried(Disturbance disturbance, List<JobTried> results);

    void passesOver(Disturbance disturbance, String why);

    /** Prints a paragraph that stays on the screen, such as a problem that was just found. */
    void tell(String text);

    /** Call it several times a second. */
    void tick();

    /** Shows nothing more. Safe to repeat. */
    void end();
}
