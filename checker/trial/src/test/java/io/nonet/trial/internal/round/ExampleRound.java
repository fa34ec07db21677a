package io.nonet.trial.internal.round;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.observe.Observation.JobTried;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.round.CheckRecord.Run;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A made-up round of a job with the group {@code g}. Unless a test changes that, the group has two instances, the task {@code t} and the
 * service {@code web}, which has answered ten requests a second for ten seconds.
 */
public final class ExampleRound {
    public static final String WEB = "'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http'}]}]";

    private final Impact impact;
    private final List<JobObservation> observations = new ArrayList<>();
    private final List<BadRelease> releases = new ArrayList<>();
    private final List<Group> others = new ArrayList<>();
    private List<LostBehaviour> mayMeet = List.of();
    private final Set<Flag> flags = EnumSet.noneOf(Flag.class);
    private String type = "service";
    private int count = 2;
    private String fields = WEB + ",'Tasks':[{'Name':'t'}]";
    private List<Allocation> seen = List.of();
    private List<String> output = List.of();
    private Function<Answered, Answered> answers = Function.identity();
    private Optional<Duration> maxOutage = Optional.empty();
    private Optional<CheckRecord> check = Optional.empty();
    private Optional<Integer> lostWrites = Optional.empty();
    private DiskRecord disks = TestingRound.NO_FILES;

    /** What else a round may have recorded. */
    public enum Flag {
        RECOVERY,
        UNHEALTHY,
        LEFTOVER,
        MISSING_SERVICE,
        TROUBLE,
        ROLLOUT,
        NO_REQUESTS,
        STILL_FAILING,
        LOGIN_REFUSED,
        CONNECTION_ENDED,
        PACED,
        ONE_WRITER,
        RECORDS_SPLIT,
        REPLICA,
        SPARED,
        PINNED,
        DOWN,
        REPLACED,
        THIRD_COPY,
        SAME_NAME
    }

    public ExampleRound(Kind kind, DisturbanceEffect... effects) {
        impact = Impact.of(kind, effects);
    }

    public ExampleRound job(String jobType, int instances) {
        type = jobType;
        count = instances;
        return this;
    }

    /** Sets fields of the group's JSON, in which apostrophes replace quotation marks. */
    public ExampleRound group(String more) {
        fields += "," + more;
        return this;
    }

    /** Another group, of which the same is recorded. */
    public ExampleRound beside(String group) {
        others.add(TestingGroups.group("'Name':'h'," + group));
        return this;
    }

    public ExampleRound with(Flag... more) {
        flags.addAll(List.of(more));
        return this;
    }

    public ExampleRound with(Flag flag, boolean isSet) {
        return isSet ? with(flag) : this;
    }

    public ExampleRound mayMeet(LostBehaviour... lost) {
        mayMeet = List.of(lost);
        return this;
    }

    public ExampleRound saw(JobObservation observation) {
        observations.add(observation);
        return this;
    }

    /** A version that never starts, for which Nomad has stopped so many instances. */
    public ExampleRound release(BadRelease.Outcome outcome, int lost) {
        releases.add(new BadRelease(
                "g", BadRelease.Defect.NEVER_STARTS, outcome, lost, Duration.ZERO, Duration.ZERO, false));
        return this;
    }

    /** The events of the old allocation, and then of each new one on a client of its own, as {@link TestingRound#run} reads them. */
    public ExampleRound events(String... allocations) {
        seen = IntStream.range(0, allocations.length)
                .mapToObj(i -> allocation(
                        i, TestingRound.run("a", "running", allocations[i]).taskStates()))
                .toList();
        return this;
    }

    public ExampleRound output(String... lines) {
        output = List.of(lines);
        return this;
    }

    /** The requests fail that begin between these seconds. */
    public ExampleRound failing(double from, double to, String error) {
        return changing(
                from, to, one -> new Answered(one.target(), one.startNanos(), one.latency(), "", Optional.of(error)));
    }

    public ExampleRound failing(double from, double to) {
        return failing(from, to, "503");
    }

    /** From the fifth second on, every other request goes to a new instance, which fails them for so long. */
    public ExampleRound unreadyFor(double seconds) {
        return changing(
                4.3,
                10,
                one -> one.target().endsWith("0")
                        ? one
                        : new Answered(
                                "new",
                                one.startNanos(),
                                one.latency(),
                                "",
                                one.startNanos() < (4.3 + seconds) * 1e9 ? Optional.of("503") : Optional.empty()));
    }

    /** Each answer takes a second, and the requests go to so many instances in turn. */
    public ExampleRound slow(int instances) {
        return with(Flag.PACED)
                .changing(
                        0,
                        10,
                        one -> new Answered(
                                "client " + one.startNanos() / 100_000_000 % instances,
                                one.startNanos(),
                                Duration.ofSeconds(1),
                                "",
                                one.error()));
    }

    private ExampleRound changing(double from, double to, Function<Answered, Answered> change) {
        answers = answers.andThen(
                one -> one.startNanos() >= from * 1e9 && one.startNanos() < to * 1e9 ? change.apply(one) : one);
        return this;
    }

    public ExampleRound maxOutage(int seconds) {
        maxOutage = Optional.of(Duration.ofSeconds(seconds));
        return this;
    }

    /** One run of the user's check a second: {@code .} passes and {@code x} fails. */
    public ExampleRound check(String during, String after) {
        String all = during + after;
        List<Run> runs = IntStream.range(0, all.length())
                .mapToObj(i -> new Run(
                        i * 1_000_000_000L, all.charAt(i) == 'x' ? Optional.of("exit code 1") : Optional.empty()))
                .toList();
        check = Optional.of(
                new CheckRecord(runs.subList(0, during.length()), runs.subList(during.length(), runs.size())));
        return this;
    }

    /** Makes the service a store. */
    public ExampleRound lostWrites(int lost) {
        lostWrites = Optional.of(lost);
        return this;
    }

    public ExampleRound disks(DiskRecord value) {
        disks = value;
        return this;
    }

    public JobTried verdict() {
        return RoundJudge.verdicts(record()).get(0);
    }

    public RoundRecord record() {
        Group group = TestingGroups.ofType(type, count, "'Count':" + count + "," + fields);
        group = mayMeet.isEmpty() ? group : group.onAssumedVersion(mayMeet);
        JobRecord job = new JobRecord(
                group.job(),
                "shop.nomad",
                Substitutes.NONE,
                listIf(Flag.MISSING_SERVICE, "Nobody provides db."),
                List.of(),
                observations,
                given(Flag.UNHEALTHY, "one is missing"),
                Duration.ofSeconds(8),
                listIf(Flag.LEFTOVER, "a process"),
                Stream.concat(Stream.of(group), others.stream())
                        .map(this::record)
                        .toList(),
                releases,
                listIf(Flag.ROLLOUT, new Phase("in the rollout", 0)));
        return new RoundRecord(
                "made-up",
                impact,
                new Limits(
                        Duration.ofSeconds(3),
                        Duration.ZERO,
                        maxOutage,
                        Set.of(),
                        false,
                        flags.contains(Flag.RECOVERY)),
                "it happened",
                given(Flag.TROUBLE, Troubles.throughout("busy")),
                check,
                flags.contains(Flag.NO_REQUESTS)
                        ? List.of()
                        : ServiceProbe.ofChecks(List.of(group)).stream()
                                .map(this::traffic)
                                .toList(),
                down().map(span -> Map.of("web", span)).orElse(Map.of()),
                List.of(job),
                Optional.of(Instant.EPOCH),
                Optional.empty());
    }

    private GroupRecord record(Group group) {
        Allocation old = allocation(0, Map.of());
        List<Allocation> after = new ArrayList<>(listIf(Flag.SAME_NAME, allocation(2, Map.of())));
        after.add(flags.contains(Flag.REPLACED) ? allocation(1, Map.of()) : old);
        return new GroupRecord(
                group,
                given(Flag.PINNED, "client"),
                flags.contains(Flag.SPARED),
                List.of(old),
                seen,
                after,
                true,
                down(),
                given(Flag.THIRD_COPY, new GroupRecord.Copies(List.of("a", "a", "b"), Duration.ofSeconds(5))),
                output,
                disks);
    }

    private Traffic traffic(ServiceProbe asked) {
        ServiceProbe store = flags.contains(Flag.REPLICA) ? asked.loggingIn("Redis") : asked.writing("Redis");
        Requests sound = TestingRound.tenSeconds(lostWrites.isPresent() ? store : asked, "");
        return new Traffic(
                Requests.of(sound.probe(), sound.all().stream().map(answers), sound.from(), sound.to()),
                given(Flag.STILL_FAILING, "all fail"),
                List.of(new KeptConnection("client", given(Flag.CONNECTION_ENDED, 1L), Optional.empty())),
                lostWrites.map(lost -> new Writes(
                        "t",
                        100,
                        lost,
                        flags.contains(Flag.RECORDS_SPLIT) ? 50 : 0,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        flags.contains(Flag.ONE_WRITER))),
                given(Flag.LOGIN_REFUSED, "wrong password"),
                flags.contains(Flag.PACED));
    }

    private Optional<Span> down() {
        return given(Flag.DOWN, new Span(0, 1_000_000_000, Duration.ofSeconds(1)));
    }

    private <T> Optional<T> given(Flag flag, T value) {
        return flags.contains(flag) ? Optional.of(value) : Optional.empty();
    }

    private <T> List<T> listIf(Flag flag, T value) {
        return given(flag, value).stream().toList();
    }

    private static Allocation allocation(int number, Map<String, TaskState> tasks) {
        String client = number == 0 ? "client" : "client-" + number;
        return new Allocation(
                "aaaaaaa" + number,
                "",
                "g[0]",
                client,
                client,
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
