package io.nonet.trial.internal.verdict;

import io.nonet.client.nomad.Allocation;
import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Span;
import io.nonet.trial.internal.round.Writes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes up a round of one job, which has come back. Its timeline begins at the epoch. */
final class TestingRound {
    static final DiskRecord NO_FILES = new DiskRecord(Map.of(), List.of(), false, Set.of(), Optional.empty());

    private final Impact impact;
    private final List<GroupRecord> groups = new ArrayList<>();
    private final List<Traffic> traffic = new ArrayList<>();
    private Limits limits = Limits.DEFAULT;

    TestingRound(Impact impact) {
        this.impact = impact;
    }

    TestingRound limits(Limits value) {
        limits = value;
        return this;
    }

    TestingRound group(Group group) {
        return group(group, NO_FILES);
    }

    TestingRound group(Group group, DiskRecord disks) {
        return group(group, List.of(), List.of(), Optional.empty(), disks);
    }

    TestingRound group(
            Group group, List<Allocation> before, List<Allocation> seen, Optional<Span> down, DiskRecord disks) {
        groups.add(new GroupRecord(
                group,
                Optional.empty(),
                false,
                before,
                seen,
                List.of(),
                true,
                down,
                Optional.empty(),
                List.of(),
                disks));
        return this;
    }

    TestingRound requests(Requests requests) {
        return traffic(requests, Optional.empty(), Optional.empty());
    }

    TestingRound traffic(Requests requests, Optional<Writes> writes, Optional<String> noWrites) {
        traffic.add(new Traffic(requests, Optional.empty(), List.of(), writes, noWrites, false));
        return this;
    }

    /** Ten a second to two instances in turn, for ten seconds. Those that begin in one of these seconds fail with this error. */
    static Requests tenSeconds(ServiceProbe probe, String error, Integer... failing) {
        Stream<Answered> all = IntStream.range(0, 100)
                .mapToObj(i -> new Answered(
                        "client 10.0.0.1:" + i % 2,
                        i * 100_000_000L,
                        Duration.ofMillis(1),
                        "",
                        List.of(failing).contains(i / 10) ? Optional.of(error) : Optional.empty()));
        return Requests.of(probe, all, 0, Duration.ofSeconds(10).toNanos());
    }

    RoundRecord record() {
        JobRecord job = new JobRecord(
                groups.get(0).group().job(),
                "shop.nomad",
                Substitutes.NONE,
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Duration.ZERO,
                List.of(),
                groups,
                List.of(),
                List.of());
        return new RoundRecord(
                "made-up",
                impact,
                limits,
                "it happened",
                Optional.empty(),
                Optional.empty(),
                traffic,
                Map.of(),
                List.of(job),
                Optional.of(Instant.EPOCH));
    }

    static boolean has(JobTried result, String id) {
        return result.findings().stream().anyMatch(finding -> finding.id().equals(id));
    }

    JobTried verdict() {
        return RoundJudge.verdicts(record()).get(0);
    }
}
