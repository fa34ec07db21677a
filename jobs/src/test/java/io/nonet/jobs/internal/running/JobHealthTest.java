package io.nonet.jobs.internal.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.jobs.testing.TestingCluster;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.TaskEndedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Health and failed tasks of a job, by answers of Nomad and Consul. */
@Execution(ExecutionMode.CONCURRENT)
class JobHealthTest {
    private static final String ID = TestingJob.FIRST;
    private static final String TERMINATED = """
            {"Type": "Terminated", "DisplayMessage": "Exit Code: 3", "Details": {"exit_code": "3"}},
            {"Type": "Restarting", "DisplayMessage": "Task restarting in 17.5s", "Details": {"start_delay": "17500000000"}}""";

    private TestingCluster agents;

    @BeforeEach
    void start(@TempDir Path folder) {
        agents = new TestingCluster(folder);
    }

    @AfterEach
    void close() {
        agents.close();
    }

    @Test
    void countsChecksOfProviderNomad() {
        RunningJob job = job("""
                {'Name': 'web', 'Services': [{'Provider': 'nomad', 'Checks': [{'Type': 'http'}]}]}""");
        allocationIs("running", "running", "");

        checks("");
        assertThat(job.health()).singleElement().asString().endsWith(": 1 of 1 checks have no result yet");
        checks("""
                "1": {"Check": "alive", "Service": "shop", "Status": "failure", "Output": "refused", "Mode": "healthiness"}""");
        assertThat(job.health())
                .singleElement()
                .asString()
                .endsWith(": service shop does not pass: alive is failure: refused");
        checks("""
                "1": {"Check": "alive", "Service": "shop", "Status": "success", "Output": "ok", "Mode": "healthiness"}""");
        assertThat(job.healthy()).hasSize(1);
    }

    @Test
    void acceptsAWarningIfTheFileAllowsIt() {
        allocationIs("running", "running", "");
        agents.answers("/v1/health/service/shop", """
                [{"Node": {"Node": "c", "Address": "10.64.0.18"},
                  "Service": {"ID": "_nomad-task-%s-group-web-shop-", "Service": "shop", "Port": 80},
                  "Checks": [{"Node": "c", "CheckID": "1", "Name": "service: \\"shop\\" check", "Status": "warning"}]}]""".formatted(ID));
        String group = "{'Name': 'web', 'Services': [{'Name': 'shop', 'Checks': [{'OnUpdate': '%s'}]}]}";

        assertThat(job(group.formatted("ignore_warnings")).healthy()).hasSize(1);
        assertThat(job(group.formatted("require_healthy")).healthy()).isEmpty();
    }

    @Test
    void reportsAGivenUpTaskWithExitCodeAndLastOutput() {
        allocationIs("failed", "dead", TERMINATED);
        agents.answers("/v1/client/fs/logs/" + ID, "no database configured\n");

        assertThatThrownBy(() -> StartWatch.requireTasksAlive(
                        job("{'Name': 'web', 'ReschedulePolicy': {'Attempts': 0, 'Unlimited': false}}")))
                .isInstanceOf(TaskEndedException.class)
                .hasMessageStartingWith("Task main of shop.web[0] on c ended: Exit Code: 3; its last output:\n"
                        + "  no database configured");
    }

    @Test
    void reportsATaskThatNomadRestartsOnceAndWaitsForIt() {
        RunningJob job = job("{'Name': 'web', 'Tasks': [{'Name': 'main'}]}");
        List<String> messages = new ArrayList<>();
        StartWatch watch = new StartWatch(job, messages::add);
        agents.answers("/v1/client/fs/logs/" + ID, "");

        allocationIs("pending", "pending", TERMINATED);
        watch.look();
        watch.look();
        assertThat(messages)
                .containsExactly("Task main of shop.web[0] on c ended: Exit Code: 3; it wrote no output\n"
                        + "Nomad restarts it in 17 s.");
        allocationIs("failed", "dead", TERMINATED);
        assertThatCode(() -> StartWatch.requireTasksAlive(job)).doesNotThrowAnyException();
    }

    @Test
    void givesUpATaskThatEndedThreeTimes() {
        allocationIs("failed", "dead", TERMINATED + "," + TERMINATED + "," + TERMINATED);
        agents.answers("/v1/client/fs/logs/" + ID, "");

        assertThatThrownBy(() -> StartWatch.requireTasksAlive(job("{'Name': 'web', 'Tasks': [{'Name': 'main'}]}")))
                .hasMessageEndingWith("Exit Code: 3; it wrote no output");
    }

    @ParameterizedTest
    @CsvSource({"15, false", "1800, true"})
    void givesUpATaskWhoseAttemptsAreUsedUpOnlyIfItsDelayIsLong(long seconds, boolean isGivenUp) {
        allocationIs("pending", "pending", """
                {"Type": "Terminated", "DisplayMessage": "Exit Code: 3"},
                {"Type": "Restarting", "Details": {"start_delay": "%d000000000", "restart_reason": "Exceeded allowed attempts, applying a delay"}}""".formatted(seconds));
        agents.answers("/v1/client/fs/logs/" + ID, "");
        RunningJob job = job("{'Name': 'web', 'ReschedulePolicy': {'Attempts': 0, 'Unlimited': false}}");

        assertThat(catchThrowable(() -> StartWatch.requireTasksAlive(job)) instanceof TaskEndedException)
                .isEqualTo(isGivenUp);
    }

    @Test
    void givesUpATemplateWhoseDataNoOtherTaskCanWrite() {
        allocationIs("pending", "pending", """
                {"Type": "Template", "DisplayMessage": "Missing: kv.block(shop/level)"}""");
        agents.answers("/v1/kv/shop/level", "[]");

        assertThatThrownBy(() -> StartWatch.requireTasksAlive(job("{'Name': 'web', 'Tasks': [{'Name': 'main'}]}")))
                .hasMessage("Task main of shop.web[0] on c cannot start: Missing: kv.block(shop/level)\n"
                        + "The job waits for a Consul key: set it with --key PATH=VALUE, or in JobNeeds.");
        assertThatCode(() -> StartWatch.requireTasksAlive(
                        job("{'Name': 'web', 'Tasks': [{'Name': 'main'}, {'Name': 'writer'}]}")))
                .doesNotThrowAnyException();
        agents.answers("/v1/kv/shop/level", """
                [{"Key": "shop/level", "Value": "aW5mbw==", "CreateIndex": 1, "ModifyIndex": 1, "LockIndex": 0}]""");
        assertThatCode(() -> StartWatch.requireTasksAlive(job("{'Name': 'web', 'Tasks': [{'Name': 'main'}]}")))
                .doesNotThrowAnyException();
    }

    @Test
    void reportsATaskThatCannotStartWithItsCause() {
        allocationIs("failed", "dead", """
                {"Type": "Driver Failure", "DisplayMessage": "binary \\"nowhere\\" could not be found"},
                {"Type": "Not Restarting", "DisplayMessage": "Error was unrecoverable"}""");

        assertThatThrownBy(() -> StartWatch.requireTasksAlive(
                        job("{'Name': 'web', 'Tasks': [{'Name': 'main'}, {'Name': 'other'}]}")))
                .hasMessage("Task main of shop.web[0] on c cannot start: binary \"nowhere\" could not be found");
    }

    @Test
    void allowsAPrestartTaskToEnd() {
        allocationIs("running", "dead", TERMINATED.replace('3', '0'));

        assertThatCode(() -> StartWatch.requireTasksAlive(job("""
                        {'Name': 'web', 'Tasks': [{'Name': 'main', 'Lifecycle': {'Hook': 'prestart'}}]}"""))).doesNotThrowAnyException();
    }

    private RunningJob job(String group) {
        return agents.runs(TestingJob.job(group));
    }

    private void allocationIs(String status, String taskState, String events) {
        agents.answers(
                "/v1/job/shop/allocations", """
                [{"ID": "%s", "Name": "shop.web[0]", "JobID": "shop", "TaskGroup": "web", "DesiredStatus": "run",
                  "ClientStatus": "%s", "NodeID": "c", "NodeName": "c",
                  "TaskStates": {"main": {"State": "%s", "Failed": %s, "Events": [%s]}}}]""".formatted(ID, status, taskState, status.equals("failed"), events));
    }

    private void checks(String results) {
        agents.answers("/v1/client/allocation/" + ID + "/checks", "{" + results + "}");
    }
}
