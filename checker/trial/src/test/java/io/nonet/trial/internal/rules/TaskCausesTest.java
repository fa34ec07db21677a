package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.TestingGroups;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskCausesTest {
    private static final Group GROUP = TestingGroups.group("""
            'Tasks':[{'Name':'main','Templates':[{'DestPath':'local/fixed','EmbeddedTmpl':'{{ env `A` }}'},
            {'DestPath':'local/backends','EmbeddedTmpl':'{{ service `api` }}','ChangeMode':'restart'}]}]""");

    /** The events of a task as {@code TYPE=MESSAGE}, and its output. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Restart Signaled=Template with change_mode restart re-rendered;Terminated=0 | | template-restart
            Restart Signaled=healthcheck: check "up" unhealthy;Terminated=0             | | check-restart
            Terminated=Exit Code: 1                       | bind: Address already in use  | port-taken
            Terminated=OOM Killed                                                       | | out-of-memory
            Driver Failure=port is already allocated                                    | | port-taken
            Task hook failed=Template failed to run script sh;Killing=;Terminated=0     | | change-script
            Task hook failed=Template ran script sh on change but it exited with code 1 | | change-script
            Setup Failure=failed to allocate: duplicate allocation is not allowed       | | stale-lease
            Signaling=Template re-rendered;Terminated=Signal: 1                         | | ended-by-signal
            Killing=Sent interrupt;Terminated=0;Started=;Terminated=Exit Code: 2        | | task-ended
            Killing=Vault: failed to derive vault token: Vault is sealed                | | vault-login
            Killing=Vault: server failed to derive vault token: no such policy          | | vault-login
            Killing=Vault: failed to renew vault token: bad token;Terminated=0          | | vault-login
            Signaling=SIGKILL;Terminated=Signal: 9               | | ''
            Killing=Sent interrupt;Terminated=Exit Code: 1                              | | ''
            """)
    void namesWhatHappenedToATask(String events, String output, String id) {
        Report causes = causes(
                TaskEvents.since(GROUP, List.of(), List.of(allocation(events))),
                Stream.ofNullable(output).toList());

        assertThat(causes.findings().stream().map(Finding::id).collect(Collectors.joining()))
                .isEqualTo(id);
    }

    @Test
    void advisesASignalOnlyForTheTemplateThatCanChange() {
        List<Allocation> now = List.of(allocation("Restart Signaled=Template with change_mode restart re-rendered"));

        assertThat(causes(TaskEvents.since(GROUP, List.of(), now), List.of()).advice())
                .singleElement()
                .satisfies(
                        advice -> assertThat(advice.lines()).contains("local/backends", "change_mode   = \"signal\""));
        assertThat(causes(TaskEvents.since(GROUP, now, now), List.of()).findings())
                .as("it happened before the disturbance")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'Config':{'volumes':['local:/etc/app']}                  | noop    | change_mode | 1
            'Config':{'volumes':['./local/list:/etc/list:ro']}       | noop    | mounted     | 0
            'Config':{'mount':[{'source':'local/list'}]}             | signal  | mounted     | 0
            'Lifecycle':{'Hook':'poststart'}                         | restart | poststart   | 0
            """)
    void advisesASignalForOldAddressesOnlyIfTheTaskWouldSeeNewOnes(
            String task, String mode, String cause, int changes) {
        Group group = TestingGroups.group(
                "'Tasks':[{'Name':'main'},{'Name':'t',%s,'Templates':[{'DestPath':'local/list','EmbeddedTmpl':'{{ service `api` }}','ChangeMode':'%s'}]}]"
                        .formatted(task, mode));
        Report causes = Report.of(TemplateRules.StaleTemplate::explain, group);

        assertThat(causes.findings())
                .map(Finding::text)
                .singleElement()
                .asString()
                .contains(cause);
        assertThat(causes.advice()).hasSize(changes);
    }

    @Test
    void quotesVaultsOwnReasonForAFailedLogin() {
        Allocation killed = allocation(
                "Killing=Vault: failed to derive vault token: " + "failed to log in: ".repeat(12)
                        + "Error making API request.\n\nURL: PUT https://10.1.1.1:8200/v1/auth/jwt-nomad/login\nCode: 503. Errors:\n\n* Vault is sealed");

        assertThat(causes(TaskEvents.since(GROUP, List.of(), List.of(killed)), List.of())
                        .findings())
                .singleElement()
                .asString()
                .contains("Vault is sealed")
                .doesNotContain("\n");
    }

    private static Report causes(TaskEvents events, List<String> output) {
        return Report.of(TaskEndCauses.ALL, new TaskFacts(events, output, Set.of()));
    }

    private static Allocation allocation(String events) {
        List<Event> all = Stream.of(events.split(";", -1))
                .map(event -> event.split("=", 2))
                .map(parts -> new Event(
                        parts[0],
                        null,
                        parts[1],
                        Map.of("signal", parts[1], "oom_killed", String.valueOf(parts[1].equals("OOM Killed")))))
                .toList();
        return TestingJob.allocation(
                "a", "g", "client", "running", Map.of("main", new TaskState("running", false, 0, null, null, all)));
    }
}
