package io.nonet.cli.internal.trial;

import io.nonet.cli.ReleasedJson;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.run.TestingResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedTryResultTest {
    /** Each release has the run and the output of one {@code nonet try --json}; the run without most of its lines. */
    @ParameterizedTest
    @CsvSource({"third, true", "fifth, false"})
    void jsonKeepsItsFindingsAndClaims(String release, boolean standIns) throws IOException {
        Path samples = Path.of("src/test/resources/released", release, "try");
        List<JobTried> tried = new ArrayList<>();
        List<RunFinished> ends = new ArrayList<>();
        RunFileReader.read(samples.resolve("run.json"), seen -> {
            if (seen.observation() instanceof JobTried one) {
                tried.add(one);
            } else if (seen.observation() instanceof RunFinished end) {
                ends.add(end);
            }
        });
        TrialResult result = new TrialResult(
                ends.get(0).verdict(),
                ends.get(0).reason(),
                tried,
                List.of(),
                new Substitutes(standIns, List.of(), List.of()),
                List.of());

        String now = TrialJson.of("web.nomad", TestingResults.outcome(result)).toString();

        ReleasedJson.requireKept(Files.readString(samples.resolve("result.json")), now);
    }
}
