package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Redaction;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.ExampleRound.Flag;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.Trouble;
import io.nonet.trial.internal.round.Troubles;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Made-up rounds of 130 s. Times are in seconds. The job's check takes 7 s to run again. */
class BusyHostTest {
    private static final long SECOND = 1_000_000_000;
    private static final int END = 130;
    private static final Group GROUP = TestingGroups.group("""
            'Tasks':[{'Name':'app'}],
            'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http','Interval':5000000000,'Timeout':2000000000}]}]""");

    /** A life such as {@code 10-30} ends by itself, one such as {@code 10!30} by {@code check_restart}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # kind   | host busy        | requests fail | lives             | other failure | verdict
            GRACEFUL | 19-27            | 2-4           |                   |               | FAILED
            GRACEFUL | 19-27            | 20-30         |                   |               | INCONCLUSIVE
            GRACEFUL | 19-27            | 50-51         |                   |               | FAILED
            GRACEFUL | 3-9              | 3-9 41-43     |                   |               | FAILED
            CRASH    | 20-23            | 0-48          |                   |               | FAILED
            CRASH    | 2-5              | 0-7           |                   |               | INCONCLUSIVE
            CRASH    | 90-93            | 0-7           |                   |               | FAILED
            INDIRECT | 5-14             | 7-60          | 0!15              |               | INCONCLUSIVE
            INDIRECT | 5-14             | 7-90          | 0!15 30!50 65!80  |               | FAILED
            INDIRECT | 5-14             | 2-60          | 0!15              |               | FAILED
            CRASH    | 60-63            |               |                   | unhealthy     | FAILED
            CRASH    | 127-130          |               |                   | unhealthy     | FAILED
            CRASH    | 5-30 50-75       |               |                   | unhealthy     | INCONCLUSIVE
            CRASH    | 16-19            |               | 10-18 30-38 50-58 | unhealthy     | FAILED
            CRASH    | 0-130            |               | 17-18 36-37 55-56 | unhealthy     | FAILED
            CRASH    | 0-130            |               | 17-27 40-50 65-75 | unhealthy     | INCONCLUSIVE
            GRACEFUL | 8-20             |               | 7-18              | stuck-update  | INCONCLUSIVE
            GRACEFUL | 40-43            |               | 7-18              | stuck-update  | FAILED
            GRACEFUL | 0-130            |               |                   | changed-port  | FAILED
            OUTAGE   | 100-130          | 100-130       |                   | not-back      | INCONCLUSIVE
            OUTAGE   | 120-123          | 80-130        |                   | not-back      | FAILED
            OUTAGE   | 19-22            | 20-23         |                   | dependency    | INCONCLUSIVE
            OUTAGE   | 19-22            | 10-20         |                   | dependency    | FAILED
            """)
    void troubleExcusesOnlyWhatItCanExplain(
            Kind kind, String busy, String failing, String lives, String failure, Verdict expected) {
        RoundRecord round = round(kind, busy, failing, lives, failure, Optional.empty());

        assertThat(verdict(round).verdict()).isEqualTo(expected);
        assertThat(verdict(RoundJson.read(RoundJson.write(round, Redaction.PRIVATE_KEYS))))
                .isEqualTo(verdict(round));
        assertThat(verdict(round(kind, null, failing, lives, failure, Optional.empty()))
                        .verdict())
                .as("without the trouble")
                .isEqualTo(Verdict.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"20-23, INCONCLUSIVE", "60-63, FAILED"})
    void theSameHoldsForTheUsersCheck(String busy, Verdict expected) {
        List<CheckRecord.Run> during = LongStream.range(0, END)
                .mapToObj(at -> new CheckRecord.Run(at * SECOND, at == 21 ? Optional.of("timeout") : Optional.empty()))
                .toList();
        CheckRecord check = new CheckRecord(during, List.of(new CheckRecord.Run(END * SECOND, Optional.empty())));

        assertThat(verdict(round(Kind.GRACEFUL, busy, null, null, null, Optional.of(check)))
                        .verdict())
                .isEqualTo(expected);
    }

    @Test
    void aFailureThatItExplainsIsWithdrawnBesideOneThatStands() {
        JobTried verdict = verdict(round(Kind.GRACEFUL, "3-9", "3-5", null, "changed-port", Optional.empty()));

        assertThat(verdict.findings())
                .filteredOn(finding -> finding.kind().equals(Finding.FAILURE))
                .map(Finding::id)
                .containsExactly("changed-port");
    }

    @Test
    void threeQuickCrashesCountAlthoughNomadHasDroppedTheFirstStart() {
        ExampleRound round = new ExampleRound(Kind.CRASH)
                .events("other Received, ".repeat(9) + "t Terminated=2"
                        + ", t Restarting, t Started, t Terminated=2".repeat(2)
                        + ", t Not Restarting, t Alloc Unhealthy, t Killing");

        assertThat(verdict(round.with(Flag.UNHEALTHY, Flag.TROUBLE).record()).verdict())
                .isEqualTo(Verdict.FAILED);
    }

    private static JobTried verdict(RoundRecord round) {
        return RoundJudge.verdicts(round).get(0);
    }

    private static List<long[]> spans(String text) {
        return Stream.ofNullable(text)
                .flatMap(all -> Stream.of(all.split(" ", -1)))
                .map(span -> Stream.of(span.split("[-!]", -1))
                        .mapToLong(time -> Long.parseLong(time) * SECOND)
                        .toArray())
                .toList();
    }

    private static RoundRecord round(
            Kind kind, String busy, String failing, String lives, String failure, Optional<CheckRecord> check) {
        List<Answered> requests = LongStream.range(0, END * 10)
                .map(tenth -> tenth * SECOND / 10)
                .mapToObj(at -> new Answered(
                        "a",
                        at,
                        Duration.ofMillis(1),
                        "",
                        spans(failing).stream().anyMatch(span -> span[0] <= at && at < span[1])
                                ? Optional.of("timeout")
                                : Optional.empty()))
                .toList();
        List<Event> events = new ArrayList<>();
        for (long[] life : spans(lives)) {
            events.add(new Event("Started", Instant.EPOCH.plusNanos(life[0]), "", Map.of()));
            if (lives.contains("!")) {
                events.add(new Event(
                        "Restart Signaled", Instant.EPOCH.plusNanos(life[1]), "healthcheck: unhealthy", Map.of()));
            }
            events.add(new Event("Terminated", Instant.EPOCH.plusNanos(life[1]), "", Map.of("exit_code", "1")));
        }
        GroupRecord seen = new GroupRecord(
                GROUP,
                Optional.empty(),
                false,
                List.of(),
                List.of(TestingJob.allocation(
                        "a", "g", "running", Map.of("app", new TaskState("running", false, 0, null, null, events)))),
                List.of(),
                true,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                new DiskRecord(Map.of(), List.of(), false, Set.of(), Optional.empty()));
        Optional<String> other = Optional.ofNullable(failure);
        List<Trouble> troubles = spans(busy).stream()
                .map(span -> new Trouble("busy", span[0], span[1], false))
                .toList();
        return new RoundRecord(
                "made-up",
                Impact.of(kind),
                Limits.DEFAULT,
                "it happened",
                troubles.isEmpty() ? Optional.empty() : Optional.of(new Troubles(0, END * SECOND, troubles)),
                check,
                List.of(new RoundRecord.Traffic(
                        new Requests(ServiceProbe.ofChecks(List.of(GROUP)).get(0), requests, 0, END * SECOND),
                        other.filter("not-back"::equals),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false)),
                Map.of(),
                List.of(new JobRecord(
                        GROUP.job(),
                        "shop.nomad",
                        Substitutes.NONE,
                        List.of(),
                        other
                                .filter(id -> !List.of("not-back", "unhealthy").contains(id))
                                .map(id -> FindingType.of(id).orElseThrow().finding(id))
                                .stream()
                                .toList(),
                        List.of(),
                        other.filter("unhealthy"::equals),
                        Duration.ZERO,
                        List.of(),
                        List.of(seen),
                        List.of(),
                        List.of())),
                Optional.of(Instant.EPOCH),
                Optional.empty());
    }
}
