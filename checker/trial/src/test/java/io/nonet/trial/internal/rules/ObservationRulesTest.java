package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nonet.observe.Redaction;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.BrokenCalls;
import io.nonet.trial.internal.round.JobObservation.CanaryRequests;
import io.nonet.trial.internal.round.JobObservation.Changed;
import io.nonet.trial.internal.round.JobObservation.Conduct;
import io.nonet.trial.internal.round.JobObservation.Crashed;
import io.nonet.trial.internal.round.JobObservation.Hung;
import io.nonet.trial.internal.round.JobObservation.Launches;
import io.nonet.trial.internal.round.JobObservation.Missed;
import io.nonet.trial.internal.round.JobObservation.MissedCalls;
import io.nonet.trial.internal.round.JobObservation.NoArtifact;
import io.nonet.trial.internal.round.JobObservation.Planned;
import io.nonet.trial.internal.round.JobObservation.PromotedByHand;
import io.nonet.trial.internal.round.JobObservation.RenderedSilently;
import io.nonet.trial.internal.round.JobObservation.Replaced;
import io.nonet.trial.internal.round.JobObservation.Retries;
import io.nonet.trial.internal.round.JobObservation.Sealed;
import io.nonet.trial.internal.round.JobObservation.Shortened;
import io.nonet.trial.internal.round.JobObservation.StillLacking;
import io.nonet.trial.internal.round.JobObservation.StillThere;
import io.nonet.trial.internal.round.JobObservation.UnfinishedUpdate;
import io.nonet.trial.internal.round.JobObservation.Unmoved;
import io.nonet.trial.internal.round.JobObservation.WithoutConsul;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What disturbances record is judged from a round that was saved and read again. */
class ObservationRulesTest {
    private static final String WEB = "'Services':[{'Name':'web','PortLabel':'http'}]";
    private static final String PORT = "'Networks':[{'ReservedPorts':[{'Label':'http','Value':80}]}]";
    private static final Group GROUP = TestingGroups.group(WEB + ",'Tasks':[{'Name':'t'}]");
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Optional<String> NONE = Optional.empty();

    static Stream<Arguments> observations() {
        return Stream.of(
                arguments(new Missed("why"), "note not-shown"),
                arguments(new Unmoved("g", 1, "client", NONE), "note waits-for-client"),
                arguments(new Unmoved("g", 1, "client", Optional.of("no room")), "note no-spare-client"),
                arguments(new StillLacking("client", SECOND, "one"), "failure not-replaced"),
                arguments(new StillThere("g", "client", SECOND, NONE, NONE), "failure stuck-drain"),
                arguments(new UnfinishedUpdate("why", false), "failure stuck-update"),
                arguments(new UnfinishedUpdate("why", true), "note failed-update"),
                arguments(new Planned("words"), "note plan"),
                arguments(new PromotedByHand(), "note promoted"),
                arguments(new JobObservation.DrainedItself("client", true), "note drain-on-shutdown"),
                arguments(new JobObservation.Looping("g", "t"), "failure restart-loop"),
                arguments(new CanaryRequests("g", 1, 0, Optional.empty()), "note canary-unused"),
                arguments(new CanaryRequests("g", 1, 9, Optional.of(Balancer.FABIO)), "note canary-used"),
                arguments(replaced(WEB, NONE), ""),
                arguments(replaced(WEB + "," + PORT, NONE), "failure changed-port"),
                arguments(replaced(WEB.replace("web", "old"), NONE), "failure removed-service"),
                arguments(replaced(WEB.replace("web", "old") + "," + PORT, Optional.of("web")), ""),
                arguments(
                        new JobObservation.ChangeMade(List.of("a"), List.of(), List.of(), List.of("step")),
                        "note change, note runbook"),
                arguments(
                        new JobObservation.ChangeMade(List.of("a"), List.of("tls"), List.of(), List.of("step")),
                        "note change, note not-rehearsed, note runbook"),
                arguments(new JobObservation.StepFailed(1, "step", "why"), "failure unsafe-change"),
                arguments(
                        new JobObservation.WentBack(Optional.of("data"), List.of("step"), Optional.empty()),
                        "note way-back, note runbook"),
                arguments(
                        new JobObservation.WentBack(
                                NONE, List.of("step"), Optional.of(new JobObservation.StepFailed(1, "step", "why"))),
                        "failure no-way-back, note runbook"),
                arguments(new JobObservation.OutageOfWayBack("Longest outage: none."), "note change"),
                arguments(new JobObservation.FailsAnyway(List.of("writes-lost")), "note fails-anyway"),
                arguments(new JobObservation.FurtherStep("delete the keyring"), "note further-step"),
                arguments(new JobObservation.Restored(), ""),
                arguments(new JobObservation.Evident(), ""),
                arguments(new Shortened("words"), "note short-timers"),
                arguments(
                        new Retries("Vault", List.of("task"), false),
                        "failure template-gave-up, cause limited-retries"),
                arguments(
                        new Hung("g", "task t", SECOND, false, false, Optional.empty()),
                        "failure hangs, cause unwatched-task"),
                arguments(new Crashed("g", "t", 3, true, false), "note restarts"),
                arguments(new NoArtifact("g", "t", 0, 1), "note no-artifact"),
                arguments(new Launches(2, 1, true), "note missed-launch"),
                arguments(new Retries("Vault", List.of(), true), "note not-shown"),
                arguments(new Retries("Vault", List.of(), false), ""),
                arguments(new WithoutConsul(0, SECOND.toNanos()), ""),
                arguments(new WithoutConsul(0, 3 * SECOND.toNanos()), "failure failed-requests"),
                arguments(new Changed("a key"), "note changed-value"),
                arguments(new RenderedSilently(GROUP.origin(), "local/a", "task"), "note stale-value"),
                arguments(new Sealed(true, false), "note no-token"),
                arguments(new Sealed(false, false), "note not-shown"),
                arguments(new MissedCalls("g", "db", "why"), "note not-shown"),
                arguments(calls(9, 0, false, true, Optional.empty()), "note dependency"),
                arguments(calls(9, 1, false, true, Optional.empty()), "failure dependency, cause waits-for-dependency"),
                arguments(calls(9, 0, true, true, Optional.empty()), "failure dependency"),
                arguments(calls(9, 0, false, false, Optional.empty()), "failure dependency"),
                arguments(calls(0, 0, false, true, Optional.empty()), "note not-shown"),
                arguments(calls(9, 0, false, true, Optional.of(SECOND)), "note not-shown"));
    }

    @ParameterizedTest
    @MethodSource("observations")
    void aSavedObservationIsJudged(JobObservation observation, String expected) {
        RoundRecord saved = RoundJson.read(RoundJson.write(round(observation), Redaction.PRIVATE_KEYS));

        assertThat(RoundJudge.verdicts(saved).get(0).findings().stream()
                        .map(finding -> finding.kind() + " " + finding.id())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "failed-requests of group g, false",
        "failed-requests, false",
        "failed-requests of service other, true",
        "failed-requests of group other, true"
    })
    void whatFailsWithoutAChangeExcusesOnlyItsOwnGroup(String known, boolean fails) {
        RoundRecord round =
                round(new WithoutConsul(0, 3 * SECOND.toNanos()), new JobObservation.FailsAnyway(List.of(known)));

        assertThat(RoundJudge.verdicts(round).get(0).has("failed-requests")).isEqualTo(fails);
    }

    @Test
    void eachTypeOfObservationIsAmongThem() {
        assertThat(observations().<Class<?>>map(row -> row.get()[0].getClass()).distinct())
                .containsExactlyInAnyOrder(JobObservation.class.getPermittedSubclasses());
    }

    private static JobObservation replaced(String group, Optional<String> service) {
        return new Replaced(List.of(TestingGroups.group(group)), service);
    }

    /** Each answer of the caller has taken a second. */
    private static JobObservation calls(
            int requests, int unanswered, boolean restarted, boolean isBack, Optional<Duration> delay) {
        Conduct caller = new Conduct(
                GROUP.job(), "g", requests, unanswered, unanswered, SECOND, SECOND, SECOND, false, restarted);
        return new BrokenCalls("db", "slow", delay, List.of(caller), NONE, isBack);
    }

    /** An outage in which one request has failed, after two seconds. */
    private static RoundRecord round(JobObservation... observations) {
        Requests requests = new Requests(
                ServiceProbe.ofChecks(List.of(GROUP)).get(0),
                List.of(Requests.withoutInstance(2 * SECOND.toNanos())),
                0,
                3 * SECOND.toNanos());
        GroupRecord seen = new GroupRecord(
                GROUP,
                NONE,
                false,
                List.of(),
                List.of(),
                List.of(),
                true,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                new DiskRecord(Map.of(), List.of(), false, Set.of(), Optional.empty()));
        return new RoundRecord(
                "made-up",
                Impact.of(Kind.OUTAGE),
                Limits.DEFAULT,
                "it took effect",
                Optional.empty(),
                Optional.empty(),
                List.of(new RoundRecord.Traffic(requests, NONE, List.of(), Optional.empty(), NONE, false)),
                Map.of(),
                List.of(new JobRecord(
                        GROUP.job(),
                        "shop.nomad",
                        Substitutes.NONE,
                        List.of(),
                        List.of(),
                        List.of(observations),
                        NONE,
                        Duration.ZERO,
                        List.of(),
                        List.of(seen),
                        List.of(),
                        List.of())),
                Optional.empty(),
                Optional.empty());
    }
}
