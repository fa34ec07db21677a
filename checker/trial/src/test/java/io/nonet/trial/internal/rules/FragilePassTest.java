package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FragilePassTest {
    private static final String CHECK =
            "'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http','CheckRestart':{'Limit':3,'Grace':60000000000}}]}]";

    @ParameterizedTest
    @CsvSource({"true, 30, true", "true, 90, false", "false, 30, false"})
    void aRestartWithinTheGraceOfAGroupRestsOnAYoungAllocation(boolean isInGroup, int age, boolean isNoted) {
        Group group = TestingGroups.group(
                isInGroup ? CHECK + ",'Tasks':[{'Name':'app'}]" : "'Tasks':[{'Name':'app'," + CHECK + "}]");

        assertThat(TestingRound.has(
                        verdict(Impact.of(Kind.CRASH, DisturbanceEffect.KILLS_TASK), group, List.of(restartedAt(age))),
                        "young-allocation"))
                .isEqualTo(isNoted);
    }

    /** It was down for 8 s. Its check_restart would have acted after this many failures, one each second. */
    @ParameterizedTest
    @CsvSource({"5, 10, FAILED", "5, 20, PASSED", "20, 10, PASSED", "2, 9, PASSED"})
    void anOlderSingleInstanceWouldBeRestartedInItsStart(int limit, int accepted, Verdict verdict) {
        Group group = TestingGroups.ofType("service", 1, """
        'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http','Interval':1000000000,'Timeout':1000000000,
        'CheckRestart':{'Limit':%d,'Grace':300000000000}}]}],'Tasks':[{'Name':'app','RestartPolicy':{'Delay':2000000000}}]""".formatted(limit));

        assertThat(new TestingRound(Impact.of(Kind.CRASH, DisturbanceEffect.KILLS_TASK))
                        .limits(new Limits(
                                Duration.ofSeconds(3),
                                Duration.ZERO,
                                Optional.of(Duration.ofSeconds(accepted)),
                                Set.of(),
                                false,
                                false))
                        .group(group, List.of(), List.of(restartedAt(30)), Optional.empty(), TestingRound.NO_FILES)
                        .requests(TestingRound.tenSeconds(
                                ServiceProbe.ofChecks(List.of(group)).get(0), "refused", 1, 2, 3, 4, 5, 6, 7, 8))
                        .verdict()
                        .verdict())
                .isEqualTo(verdict);
    }

    /** The group has two instances, on the clients a and b. */
    @ParameterizedTest
    @CsvSource({
        "UPDATES,           1, 80, c, true",
        "UPDATES,           0, 80, c, false",
        "UPDATES,           1, 0,  c, false",
        "TAKES_CLIENT_AWAY, 0, 80, c, true",
        "TAKES_CLIENT_AWAY, 0, 80, b, false"
    })
    void anInstanceThatNeededOneMoreClientRestsOnIt(
            DisturbanceEffect effect, int canaries, int port, String client, boolean isNoted) {
        Group group = TestingGroups.group("""
                'Update':{'Canary':%d},'Networks':[{'%sPorts':[{'Label':'http','Value':%d}]}],
                'Services':[{'Name':'web','PortLabel':'http'}]""".formatted(canaries, port == 0 ? "Dynamic" : "Reserved", port));

        assertThat(TestingRound.has(
                        verdict(Impact.of(Kind.GRACEFUL, effect), group, List.of(on(client))), "spare-client"))
                .isEqualTo(isNoted);
    }

    private static JobTried verdict(Impact impact, Group group, List<Allocation> seen) {
        return new TestingRound(impact)
                .group(group, List.of(on("a"), on("b")), seen, Optional.empty(), TestingRound.NO_FILES)
                .requests(TestingRound.tenSeconds(
                        ServiceProbe.ofChecks(List.of(group)).get(0), ""))
                .verdict();
    }

    private static Allocation on(String client) {
        return TestingJob.allocation(client.repeat(8), "g", client, "running", Map.of());
    }

    private static Allocation restartedAt(int age) {
        Event restart = new Event("Restarting", Instant.ofEpochSecond(age), "", Map.of());
        Map<String, TaskState> tasks = Map.of("app", new TaskState("running", false, 1, null, null, List.of(restart)));
        return new Allocation(
                "aaaaaaaa",
                "",
                "g[0]",
                "a",
                "a",
                "shop",
                0L,
                "g",
                "run",
                "",
                "running",
                "",
                tasks,
                null,
                "",
                "",
                "",
                "",
                null,
                Instant.EPOCH,
                null,
                0,
                0,
                0);
    }
}
