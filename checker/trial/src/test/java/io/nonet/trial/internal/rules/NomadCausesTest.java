package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.round.TestingRound.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Span;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NomadCausesTest {
    private static final String WEB = "'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http'}]}],";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            prestart | false | t Started, t Terminated=1                            | not-prepared-again
            prestart | true  | t Started, t Terminated=1                            | task-ended
            prestart | false | p Started, p Terminated=0, t Started, t Terminated=1 | task-ended
            poststop | false | t Started, t Terminated=1                            | task-ended
            poststop | false | t Signaling, t Terminated=129                        | ended-by-signal
            """)
    void namesWhatPrecededTheEndOfATask(String hook, boolean isSidecar, String events, String lastCause) {
        Group group = TestingGroups.group(WEB
                + "'Tasks':[{'Name':'t'},{'Name':'p','Lifecycle':{'Hook':'%s','Sidecar':%s}}]"
                        .formatted(hook, isSidecar));
        JobTried result = failing(Impact.of(Kind.INDIRECT), group, "refused")
                .group(group, run("a", "running", events))
                .verdict();

        assertThat(result.findings())
                .filteredOn(one -> one.kind().equals(Finding.CAUSE))
                .map(Finding::id)
                .endsWith(lastCause);
    }

    @ParameterizedTest
    @CsvSource({"nomadService, 502, true", "service, 502, false", "nomadService, refused, false"})
    void nomadListsAnInstanceThatIsNotReady(String function, String error, boolean isCause) {
        Group front =
                TestingGroups.group(WEB + "'Tasks':[{'Templates':[{'EmbeddedTmpl':'{{ " + function + " `api` }}'}]}]");
        Group back = TestingGroups.group("'Services':[{'Name':'api','Provider':'nomad','Checks':[{'Type':'http'}]}]");
        JobTried result = failing(Impact.of(Kind.GRACEFUL, DisturbanceEffect.DRAINS), front, error)
                .group(front)
                .group(back, run("a", "running", "t Started"))
                .verdict();

        assertThat(TestingRound.has(result, "unchecked-lookup")).isEqualTo(isCause);
    }

    @ParameterizedTest
    @CsvSource({"a, true", "b, false"})
    void groupsThatShareAServiceMayShareAClient(String client, boolean isCause) {
        Group first = TestingGroups.ofType("service", 1, WEB + "'Tasks':[{'Name':'one'}]");
        Group second = TestingGroups.ofType("service", 1, WEB + "'Tasks':[{'Name':'two'}]");
        JobTried result = failing(Impact.of(Kind.GRACEFUL, DisturbanceEffect.HITS_CLIENT), first, "refused")
                .group(first, TestingJob.allocation("aaaaaaaa", "g", "a", "running", Map.of()))
                .group(second, TestingJob.allocation("bbbbbbbb", "g", client, "running", Map.of()))
                .verdict();

        assertThat(TestingRound.has(result, "groups-on-one-client")).isEqualTo(isCause);
    }

    @ParameterizedTest
    @CsvSource({"system, true", "service, false"})
    void anUpdateOfASystemJobDoesNotWaitForHealth(String type, boolean isCause) {
        Group group = TestingGroups.ofType(type, 2, WEB + "'Tasks':[{'Name':'t'}]");
        JobTried result = failing(Impact.of(Kind.GRACEFUL, DisturbanceEffect.UPDATES), group, "refused")
                .group(
                        group,
                        List.of(),
                        List.of(),
                        Optional.of(new Span(0, 1, Duration.ofSeconds(1))),
                        TestingRound.NO_FILES)
                .verdict();

        assertThat(TestingRound.has(result, "system-update")).isEqualTo(isCause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "'Count':2,'Scaling':{'Max':9}" | true
            "'Scaling':{'Min':2,'Max':9}"   | false
            "'Count':2"                     | false
            """)
    void aCountBesideAScalingUndoesIt(String fields, boolean isNoted) {
        Group group = TestingGroups.group(WEB + fields);

        assertThat(TestingRound.has(
                        new TestingRound(Impact.of(Kind.GRACEFUL, DisturbanceEffect.UPDATES))
                                .group(group)
                                .verdict(),
                        "scaled-count"))
                .isEqualTo(isNoted);
    }

    @ParameterizedTest
    @CsvSource({"1, only-instance", "2, last-event"})
    void requestsNeverFailWithoutAWordOnWhy(int count, String finding) {
        Group group = TestingGroups.ofType("service", count, WEB + "'ShutdownDelay':1000000000,'Tasks':[{'Name':'t'}]");

        assertThat(failing(Impact.of(Kind.GRACEFUL), group, "refused")
                        .group(group, run("a", "running", "t Started"))
                        .told())
                .contains(finding);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 0 | 3 | stopped-first, +shutdown_delay
            true  | 0 | 3 | stopped-first
            false | 0 | 7 | last-event
            false | 5 | 3 | last-event
            """)
    void aTaskThatStopsBeforeTheOneWithTheServiceIsNamed(boolean isLeader, long delay, int failing, String told) {
        Group group = TestingGroups.ofType(
                "service",
                2,
                "'Tasks':[{%s'Name':'t','ShutdownDelay':5000000000},{'Name':'p','Leader':%s,'ShutdownDelay':%d}]"
                        .formatted(WEB, isLeader, Duration.ofSeconds(delay).toNanos()));

        assertThat(new TestingRound(Impact.of(Kind.GRACEFUL, DisturbanceEffect.DRAINS))
                        .requests(TestingRound.tenSeconds(
                                ServiceProbe.ofChecks(List.of(group)).get(0), "502", failing))
                        .group(group, run("a", "complete", "p Killing, t Killing"))
                        .told())
                .endsWith(told);
    }

    @ParameterizedTest
    @CsvSource({
        "key `a`, true",
        "nomadVar `a`, true",
        "timestamp, true",
        "env `a`, false",
        "service (key `a`), false",
        "secret `a`, false",
        "pkiCert `a`, false"
    })
    void aTaskIsAdvisedToKeepItsEnvironmentOnlyIfThatStaysValid(String action, boolean isAdvised) {
        Group group = TestingGroups.group(
                WEB + "'Tasks':[{'Name':'t','Templates':[{'Envvars':true,'EmbeddedTmpl':'{{ " + action + " }}'}]}]");
        Event restart =
                new Event("Restart Signaled", Instant.EPOCH, "Template with change_mode restart re-rendered", Map.of());
        TaskState task = new TaskState("running", false, 1, null, null, List.of(restart));

        assertThat(failing(Impact.of(Kind.INDIRECT), group, "refused")
                        .group(group, TestingJob.allocation("aaaaaaaa", "g", "a", "running", Map.of("t", task)))
                        .told())
                .matches(isAdvised ? ".*\\+change_mode" : ".*template-restart(, address-in-env)?");
    }

    @Test
    void aTemplateHasOnlySoManyRetries() {
        Group group = TestingGroups.group(WEB + "'Tasks':[{'Name':'t'}]");
        JobTried result = new TestingRound(Impact.of(Kind.INDIRECT))
                .group(group)
                .saw(new JobObservation.Retries("Nomad", List.of("task t"), false))
                .verdict();

        assertThat(result.findings()).map(Finding::id).containsExactly("template-gave-up", "limited-retries");
    }

    private static TestingRound failing(Impact impact, Group group, String error) {
        return new TestingRound(impact)
                .requests(TestingRound.tenSeconds(
                        ServiceProbe.ofChecks(List.of(group)).get(0), error, 3));
    }
}
