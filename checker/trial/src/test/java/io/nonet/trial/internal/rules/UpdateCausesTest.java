package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.round.TestingRound.tenSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Observation.JobTried;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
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

class UpdateCausesTest {
    private static final long SECOND = 1_000_000_000;
    private static final Impact UPDATE = Impact.of(Kind.GRACEFUL, DisturbanceEffect.UPDATES);
    private static final String MEMBER = """
            {'Name':'%1$s','Services':[{'Name':'store','PortLabel':'client'},{'Name':'%1$s','PortLabel':'peer'}],
                'Tasks':[{'Name':'main','Env':{'PEERS':'%2$s'}}]}""";

    @ParameterizedTest
    @CsvSource({"3, true", "6, false"})
    void groupsThatShareAServiceAndWereDownTogetherGetThatCauseAndNoAdvice(int secondGoesDown, boolean isCause) {
        List<Group> groups = members("a.service.consul b.service.consul");
        TestingRound round =
                new TestingRound(UPDATE).requests(tenSeconds(probes(groups).get(0), "503", 3));
        for (int i = 0; i < 2; i++) {
            long from = (i == 0 ? 3 : secondGoesDown) * SECOND;
            Span down = new Span(from, from + SECOND, Duration.ofSeconds(1));
            round.group(groups.get(i), List.of(), List.of(), Optional.of(down), TestingRound.NO_FILES);
        }

        JobTried result = round.verdict();

        assertThat(TestingRound.has(result, "groups-updated-together")).isEqualTo(isCause);
        assertThat(result.advice().isEmpty()).isEqualTo(isCause);
        assertThat(result.details().orElseThrow().singles()).isEmpty();
    }

    @Test
    void onlyAServiceByWhichMembersFindEachOtherGetsNoRequests() {
        assertThat(probes(members("a.service.consul b.service.consul")))
                .map(ServiceProbe::service)
                .containsExactly("store");
        assertThat(probes(members("a.service.consul")))
                .map(ServiceProbe::service)
                .containsExactly("store", "a", "b");
    }

    @Test
    void theNamesOfInstancesAreAskedOnlyIfTheGroupHasNoOther() {
        String byIndex = "{'Name':'db-${NOMAD_ALLOC_INDEX}','PortLabel':'db'}";

        String peers = ",'Tasks':[{'Name':'main','Env':{'JOIN':'db-0.service.consul'}}]";

        assertThat(probes(List.of(TestingGroups.group("'Services':[" + byIndex + "]" + peers))))
                .hasSize(1);
        assertThat(probes(List.of(TestingGroups.group("'Services':[" + byIndex + "]"))))
                .as("shards")
                .isEmpty();
        assertThat(probes(List.of(TestingGroups.group("'Services':[" + byIndex + ",{'Name':'db','PortLabel':'db'}]"))))
                .map(ServiceProbe::service)
                .containsExactly("db");
    }

    /** The prestart task of the new instance starts at 4 s. */
    @ParameterizedTest
    @CsvSource({"500, 5, 9, true", "500, 2, 9, false", "500, 5, 4, false", "connection refused or closed, 5, 9, false"})
    void oldInstancesThatFailOnlyAfterANewPrestartTaskWereBrokenByIt(
            String error, int failing, int oldOneStops, boolean isCause) {
        Group group = TestingGroups.group("""
                'Services':[{'Name':'web','PortLabel':'http'}],
                'Tasks':[{'Name':'app'},{'Name':'migrate','Lifecycle':{'Hook':'prestart'}}]""");
        List<Allocation> before = List.of(allocation("old", Map.of()));
        List<Allocation> seen = List.of(
                allocation("old", Map.of("app", task("Killing", oldOneStops))),
                allocation("new", Map.of("migrate", task("Task Setup", 4), "app", task("Started", 8))));

        JobTried result = new TestingRound(UPDATE)
                .group(group, before, seen, Optional.empty(), TestingRound.NO_FILES)
                .requests(tenSeconds(probes(List.of(group)).get(0), error, failing))
                .verdict();

        assertThat(TestingRound.has(result, "old-version-broken")).isEqualTo(isCause);
    }

    private static Allocation allocation(String id, Map<String, TaskState> tasks) {
        return TestingJob.allocation(id.repeat(3), "g", "client", "running", tasks);
    }

    private static TaskState task(String event, int second) {
        return new TaskState(
                "running",
                false,
                0,
                null,
                null,
                List.of(new Event(event, Instant.ofEpochSecond(second), "", Map.of())));
    }

    private static List<Group> members(String peers) {
        JobModel job =
                JobReader.read(TestingJob.job(MEMBER.formatted("a", peers) + "," + MEMBER.formatted("b", peers)));
        return job.groups().stream()
                .map(block -> Group.of(job, block, 1, "1.6.3"))
                .toList();
    }

    private static List<ServiceProbe> probes(List<Group> groups) {
        return ServiceProbe.choose(groups, Optional.empty(), List.of());
    }
}
