package io.nonet.trial.internal.round;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes up a round of one job, which has come back. Its timeline begins at the epoch. */
public final class TestingRound {
    public static final DiskRecord NO_FILES = new DiskRecord(Map.of(), List.of(), false, Set.of(), Optional.empty());

    private final Impact impact;
    private final List<GroupRecord> groups = new ArrayList<>();
    private final List<Traffic> traffic = new ArrayList<>();
    private final List<JobObservation> observations = new ArrayList<>();
    private Limits limits = Limits.DEFAULT;

    public TestingRound(Impact impact) {
        this.impact = impact;
    }

    public TestingRound limits(Limits value) {
        limits = value;
        return this;
    }

    public TestingRound group(Group group) {
        return group(group, NO_FILES);
    }

    public TestingRound group(Group group, DiskRecord disks) {
        return group(group, List.of(), List.of(), Optional.empty(), disks);
    }

    /** A group whose task {@code db} has started again. */
    public TestingRound restarted(Group group, DiskRecord disks) {
        return group(group, List.of(), List.of(run("a", "running", "db Started")), Optional.empty(), disks);
    }

    public TestingRound group(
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

    /** A group whose allocations had no events before the round. */
    public TestingRound group(Group group, Allocation... seen) {
        List<Allocation> before = Stream.of(seen)
                .limit(group.count())
                .map(one -> TestingJob.allocation(one.id(), one.taskGroup(), one.nodeName(), "running", Map.of()))
                .toList();
        return group(group, before, List.of(seen), Optional.empty(), NO_FILES);
    }

    /**
     * An allocation of the group {@code g}.
     *
     * @param events one each second, separated by commas; each is a task, a type, and its message or the code of an exit, such as {@code app Terminated=1}
     */
    public static Allocation run(String id, String status, String events) {
        Map<String, List<Event>> byTask = new HashMap<>();
        String[] each = events.split(", ", -1);
        for (int i = 0; i < each.length; i++) {
            String[] parts = each[i].split(" ", 2);
            String[] type = parts[1].split("=", -1);
            byTask.computeIfAbsent(parts[0], any -> new ArrayList<>())
                    .add(new Event(
                            type[0],
                            Instant.ofEpochSecond(i),
                            type.length == 1 ? "" : type[1],
                            type.length == 1 ? Map.of() : details(type[1])));
        }
        Map<String, TaskState> tasks = new HashMap<>();
        byTask.forEach((task, own) -> tasks.put(task, new TaskState("running", false, 0, null, null, own)));
        return TestingJob.allocation(id.repeat(8), "g", "client", status, tasks);
    }

    private static Map<String, String> details(String message) {
        return message.equals("OOM Killed")
                ? Map.of("oom_killed", "true")
                : Map.of(message.matches("\\d+") ? "exit_code" : "signal", message);
    }

    public TestingRound saw(JobObservation observation) {
        observations.add(observation);
        return this;
    }

    /** The ids of its findings, and then the stanzas of its advice. */
    public String told() {
        JobTried result = verdict();
        return Stream.concat(
                        result.findings().stream().map(Finding::id),
                        result.advice().stream().map(advice -> "+" + advice.stanza()))
                .collect(Collectors.joining(", "));
    }

    public TestingRound requests(Requests requests) {
        return traffic(requests, Optional.empty(), Optional.empty());
    }

    public TestingRound traffic(Requests requests, Optional<Writes> writes, Optional<String> noWrites) {
        traffic.add(new Traffic(requests, Optional.empty(), List.of(), writes, noWrites, false));
        return this;
    }

    /** Ten a second to two instances in turn, for ten seconds. Those that begin in one of these seconds fail with this error. */
    public static Requests tenSeconds(ServiceProbe probe, String error, Integer... failing) {
        Stream<Answered> all = IntStream.range(0, 100)
                .mapToObj(i -> new Answered(
                        "client 10.0.0.1:" + i % 2,
                        i * 100_000_000L,
                        Duration.ofMillis(1),
                        "",
                        List.of(failing).contains(i / 10) ? Optional.of(error) : Optional.empty()));
        return Requests.of(probe, all, 0, Duration.ofSeconds(10).toNanos());
    }

    public RoundRecord record() {
        JobRecord job = new JobRecord(
                groups.get(0).group().job(),
                "shop.nomad",
                Substitutes.NONE,
                List.of(),
                List.of(),
                observations,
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
                Optional.of(Instant.EPOCH),
                Optional.empty());
    }

    public static boolean has(JobTried result, String id) {
        return result.findings().stream().anyMatch(finding -> finding.id().equals(id));
    }

    public JobTried verdict() {
        return RoundJudge.verdicts(record()).get(0);
    }
}
