package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.jobs.testing.TestingCluster;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.assertions.NonetAssertions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each look at the job takes 7 s on the timeline, and finds the next character of a script, or its last: a digit for the restarts of a running
 * task, {@code -} for one that waits, and {@code x} for a failing check.
 */
@Execution(ExecutionMode.CONCURRENT)
class StayingUpTest {
    private static final long SECOND = 1_000_000_000;

    private final AtomicInteger looks = new AtomicInteger();
    private TestingCluster agents;
    private String startedAt = "null";
    private String deployment = "null";
    private String events = "";

    @BeforeEach
    void start(@TempDir Path folder) {
        agents = new TestingCluster(folder, () -> looks.get() * 7 * SECOND);
    }

    @AfterEach
    void close() {
        agents.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # type, min_healthy_time, script, looks
            service, 10, 0,     3
            service, 0,  0,     3
            service, 20, 0,     4
            system,  10, 00-1,  6
            service, 10, 00112, 7
            service, 10, 00x0,  6
            service, 1,  xxx0,  5
            """)
    void waitsUntilTasksAndChecksHaveLastedWithoutABreak(String type, int minHealthy, String script, int expected) {
        job(type, minHealthy, script).awaitHealthy();

        assertThat(looks).hasValue(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, 6", "137, 3"})
    void aTaskMustOutliveItsCrashesUnlessItWasKilled(int exitCode, int expected) {
        String life =
                "{'Type':'Started','Time':%d,'DisplayMessage':'','Details':null},{'Type':'Terminated','Time':%d,'DisplayMessage':'','Details':{'exit_code':'%d'}}"
                        .formatted(SECOND, 21 * SECOND, exitCode);
        events = life + "," + life;

        job("service", 10, "2").awaitHealthy();

        assertThat(looks).hasValue(expected);
    }

    @Test
    void anAssertionFailsBetweenTwoFailures() {
        assertThatThrownBy(() ->
                        NonetAssertions.assertThat(job("service", 10, "00x")).hasHealthyAllocations(1))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("but it had 0");
    }

    @Test
    void timeThatHasPassedCounts() {
        startedAt = "'" + Instant.now().minusSeconds(600) + "'";
        deployment = "{'Healthy':true,'Canary':false}";

        NonetAssertions.assertThat(job("service", 300, "0")).hasHealthyAllocations(1);

        assertThat(looks).hasValue(1);
    }

    private RunningJob job(String type, int minHealthy, String script) {
        agents.answers("/v1/job/shop/allocations", any -> allocations(at(script, looks.getAndIncrement())))
                .answers(
                        "/v1/client/allocation/a/checks",
                        any -> json(
                                "{'c':{'ID':'c','Check':'c','Service':'web','Mode':'healthiness','Output':'','StatusCode':0,'Status':'%s'}}"
                                        .formatted(at(script, looks.get() - 1) == 'x' ? "failure" : "success")));
        return agents.runs(TestingJob.job("""
                {'Name':'g','Count':1,'Update':{'MinHealthyTime':%d},
                 'Services':[{'Name':'web','Provider':'nomad','Checks':[{'Type':'tcp'}]}],
                 'Tasks':[{'Name':'side','Lifecycle':{'Hook':'prestart','Sidecar':true}},{'Name':'once','Lifecycle':{'Hook':'prestart'}}]}
                """.formatted(minHealthy * SECOND)).with(json -> json.put("Type", type)));
    }

    private static char at(String script, int look) {
        return script.charAt(Math.min(look, script.length() - 1));
    }

    private MockResponse allocations(char state) {
        return json("""
                [{'ID':'a','Name':'shop.g[0]','NodeID':'n','NodeName':'n','JobID':'shop','JobVersion':0,'TaskGroup':'g','DesiredStatus':'run',
                  'DesiredDescription':'','ClientStatus':'running','DeploymentStatus':%s,'PreemptedByAllocation':'','CreateTime':0,'CreateIndex':0,
                  'TaskStates':{'side':{'State':'%s','Failed':false,'Restarts':%d,'StartedAt':%s,'FinishedAt':null,'Events':[%s]},
                                'once':{'State':'dead','Failed':false,'Restarts':0,'StartedAt':null,'FinishedAt':null,'Events':[]}}}]
                """.formatted(
                        deployment,
                        state == '-' ? "pending" : "running",
                        Math.max(0, Character.digit(state, 10)),
                        startedAt,
                        events));
    }

    private static MockResponse json(String text) {
        return new MockResponse.Builder().body(text.replace('\'', '"')).build();
    }
}
