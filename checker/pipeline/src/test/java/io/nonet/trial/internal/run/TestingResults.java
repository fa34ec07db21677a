package io.nonet.trial.internal.run;

import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.run.TrialOutcome.End;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Results as a trial makes them, for tests of the code that reads them. */
public final class TestingResults {
    private TestingResults() {}

    /** That of a trial which has this result and a page. Without a disturbance it has only started its jobs. */
    public static TrialOutcome outcome(TrialResult result) {
        return new TrialOutcome(
                result,
                End.JUDGED,
                result.disturbances().isEmpty(),
                List.of(),
                List.of(),
                Optional.of(Path.of("runs/latest/report.html")));
    }

    /** That of a trial which ended before it got to these disturbances. */
    public static TrialResult endedBefore(List<Disturbance> rest, JobTried... results) {
        return Results.of(
                List.of(results),
                List.of(),
                new DisturbanceQueue(rest, List.of()).notDone(),
                List.of(),
                Substitutes.NONE);
    }
}
