package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BaselineRunTest {
    private static final String VERSIONS = "Nomad 2.0.5";
    private static final JobTried FAILURE = result("drained-client", Verdict.FAILED, "requests failed");

    @Test
    void aFailureStandsIfTheSoundJobSurvivesThatDisturbance() {
        JobTried judged = control(
                        result("drained-client", Verdict.PASSED, ""), result("lost-client", Verdict.FAILED, ""))
                .judge(FAILURE);

        assertThat(judged.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(judged.advice()).isEqualTo(FAILURE.advice());
        assertThat(judged.findings()).extracting(Finding::id).containsExactly("failed-requests", "control-passed");
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "INCONCLUSIVE", "VACUOUS"})
    void aFailureIsInconclusiveUnlessEachSoundJobSurvives(Verdict ofControl) {
        JobTried judged = control(
                        result("drained-client", Verdict.PASSED, ""), result("drained-client", ofControl, "no answer"))
                .judge(FAILURE);

        assertThat(judged.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(judged.reason()).contains(VERSIONS, "no answer", "requests failed");
        assertThat(judged.advice()).isEmpty();
        assertThat(judged.findings()).extracting(Finding::id).containsExactly("control-failed");
    }

    @Test
    void aControlThatDoesNotStartClearsTheJob() {
        BaselineRun control =
                new BaselineRun(VERSIONS, List.of(), Optional.of(new Ending(Verdict.FAILED, "no driver")));
        Ending failedStart = new Ending(Verdict.FAILED, "it does not start");

        assertThat(control.judge(FAILURE).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(control.judge(failedStart).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(control().judge(failedStart)).isEqualTo(failedStart);
    }

    @Test
    void theSoundJobsAreOfTheKindsOfTheUsers() {
        JobSpec job = TestingJob.job("""
                {'Name':'a','Networks':[{'Mode':'bridge'}],'Tasks':[{'Driver':'docker'},{'Driver':'docker'}]},
                {'Name':'b','Services':[{'Name':'b','Provider':'nomad'}],'Tasks':[{'Driver':'exec'}]}""");
        JobSpec system =
                TestingJob.job("{'Name':'a','Tasks':[{'Driver':'java'}]}").with(json -> json.put("Type", "system"));

        assertThat(KnownGoodJob.like(
                        Stream.of(job, job, system).map(JobReader::read).toList(), Topology.nineNodes()))
                .containsExactly(
                        new KnownGoodJob(Driver.DOCKER, false, true, false),
                        new KnownGoodJob(Driver.EXEC, false, false, true),
                        new KnownGoodJob(Driver.RAW_EXEC, true, false, false));
    }

    private static BaselineRun control(JobTried... results) {
        return new BaselineRun(VERSIONS, List.of(results), Optional.empty());
    }

    private static JobTried result(String disturbance, Verdict verdict, String reason) {
        List<Finding> findings = List.of(FindingType.FAILED_REQUESTS.finding(reason));
        return new JobTried(
                disturbance,
                verdict,
                reason,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(new Advice("shutdown_delay", "why", "lines", Optional.empty(), Optional.empty())),
                Optional.of(new Details("web", "web.nomad", List.of(), List.of(), findings, List.of())));
    }
}
