package io.nonet.trial.internal.run;

import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import java.util.List;

/** Results in the trial's own words, for tests of the code that reads them. */
public final class TestingResults {
    private TestingResults() {}

    /** That of a trial which ended before it got to these disturbances. */
    public static TrialResult endedBefore(List<Disturbance> rest, JobTried... results) {
        return Results.of(List.of(results), List.of(), new Agenda(rest).notDone(), List.of(), Substitutes.NONE);
    }
}
