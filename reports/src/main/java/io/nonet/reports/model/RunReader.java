package io.nonet.reports.model;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AgentLog;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Diagnosed;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.HistoryJudged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.Promised;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Observation.TestEnded;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Verdict;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RunFileEnd;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.LaneBuilder;
import io.nonet.reports.model.Lane.LaneGroup;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.RunReport.CheckResult;
import io.nonet.reports.model.RunReport.Ending;
import io.nonet.reports.model.RunReport.Entry;
import io.nonet.reports.model.RunReport.LeftOut;
import io.nonet.reports.model.RunReport.StepTime;
import io.nonet.reports.model.internal.RehearsalSummary;
import io.nonet.reports.model.internal.UnusableFolderException;
import io.nonet.reports.model.internal.Words;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a run file from start to end, and makes a {@link RunReport} of it.
 *
 * <p>It keeps a limited number of everything, so the size of a report is limited, too.
 *
 * <p>Older run files may lack the event {@code trial-diagnosed}, a trial's {@code leftOut} and {@code claims}, a step's {@code kind}, a
 * check's {@code measurement}, {@code statesVerdict}, {@code affected} and {@code endedEarly}. Reports derive the last five from the text
 * only where they are missing.
 */
public final class RunReader {

    private static final Set<Class<?>> CHANGES =
            Set.of(LeaderChanged.class, MembersChanged.class, NodeRegistered.class, AllocationChanged.class);

    /** 2 GiB, or some 8 million observations, which are read within minutes. */
    static final long MAX_BYTES = 2L << 30;

    private static final long MIB = 1L << 20;
    /** The most bars of all lanes together: a page can hold them, and nobody looks at more. */
    private static final int MAX_BARS = 1200;
    /** For checks that did not hold the limit is twice as high, so that the others do not crowd them out; for promises, too. */
    private static final int MAX_RESULTS = 2000;

    private static final int MAX_PROMISES = 500;
    /** There may be twice as many violations. */
    private static final int MAX_HISTORIES = 24;

    /** There is room for as many more that were never healed. */
    private static final int MAX_FAULTS = 300;

    /** There is one for each disturbance and job. */
    private static final int MAX_JOB_TRIALS = 500;

    private static final int MAX_STEP_LANES = 6;
    /** Of a run with more changes of agents and faults, only the last are merged with the logs. */
    private static final int MAX_WAITING = 20_000;

    private static final int MAX_AGENT_LINES = 200_000;

    private final ClusterLanes cluster = new ClusterLanes();
    private final RequestStats.Collector requests = new RequestStats.Collector();
    private final RunLog log = new RunLog();

    /** The changes of agents and faults. They wait for the agents' logs, with which they are merged by time. */
    private final List<Waiting> waiting = new ArrayList<>();

    private final List<AgentLog> agentLogs = new ArrayList<>();
    private int agentLines;
    private long placedNanos;
    private long lastEventNanos;

    private @Nullable TimedObservation<?> first;
    private @Nullable Placed placed;
    private @Nullable RunFinished finished;
    private boolean isAborted;
    private long lastNanos;
    private ClusterOutcome outcome = ClusterOutcome.NONE;

    private final Map<CheckKey, CheckResult> checks = new LinkedHashMap<>();
    private final List<TimedObservation<Measurement>> measurements = new ArrayList<>();
    private final List<StepTime> stepTimes = new ArrayList<>();
    private final List<Promised> promises = new ArrayList<>();
    private final List<JobTried> tried = new ArrayList<>();
    private final List<Diagnosis> diagnoses = new ArrayList<>();
    private final List<StockDifference> differences = new ArrayList<>();
    /** How many checks, measurements, steps, phases and promises there was no room for. */
    private int resultsLeftOut;

    private final List<HistoryJudged> histories = new ArrayList<>();
    private int historiesLeftOut;

    private final Map<String, FaultReport> faults = new LinkedHashMap<>();
    private final Set<String> faultsLeftOut = new HashSet<>();

    private final LaneBuilder phaseLane = new LaneBuilder("phases");
    private final LaneBuilder checkLane = new LaneBuilder("checks");
    /** Steps that overlap are in different lanes. */
    private final List<LaneBuilder> stepLanes = new ArrayList<>();
    /** The start times of unfinished steps by name; steps of one name may overlap. */
    private final Map<String, Deque<Long>> unfinishedSteps = new HashMap<>();

    private record CheckKey(Optional<String> id, String name) {}

    /** @param earliest the time of the event before it */
    private record Waiting(TimedObservation<?> seen, long earliest) {}

    private RunReader() {}

    /**
     * Reads a run, which may have been killed or be in progress.
     *
     * @param runFile the logs beside it are read, too; a failed run has some
     * @throws RunFileException when it can't be read, is of another schema version, or a line is broken
     * @throws UnusableFolderException when it is larger than 2 GiB, or needs more memory than there is
     */
    public static RunReport read(Path runFile) {
        return read(runFile, MAX_BYTES);
    }

    static RunReport read(Path runFile, long maxBytes) {
        long bytes = runFile.toFile().length();
        if (bytes > maxBytes) {
            throw new UnusableFolderException(
                    "%s is too large for a report: it has %d bytes, and at most %d can be read"
                            .formatted(runFile, bytes, maxBytes),
                    "Record shorter runs. This one is unchanged: any program that reads JSON line by line, such as jq, can"
                            + " read it.");
        }
        try {
            RunReader reader = new RunReader();
            return reader.report(runFile, RunFileReader.read(runFile, seen -> reader.take(OlderRuns.upgraded(seen))));
        } catch (OutOfMemoryError e) {
            // The memory can be freed by now, so a caller with several runs can continue.
            throw new UnusableFolderException(
                    "The report of %s needs more memory than the %d MiB that Java may use"
                            .formatted(runFile, Runtime.getRuntime().maxMemory() / MIB),
                    "Allow it more, for example: export JAVA_TOOL_OPTIONS=-Xmx2g");
        }
    }

    private void take(TimedObservation<?> seen) {
        Observation observation = seen.observation();
        lastNanos = seen.nanos();
        if (observation instanceof AgentLog agent) {
            if (agentLines < MAX_AGENT_LINES) {
                agentLines += agent.lines().size();
                agentLogs.add(agent);
            }
        } else if (observation instanceof Fault
                || observation instanceof Observation.NodeState
                || observation instanceof LeaderChanged
                || observation instanceof Observation.MembersChanged) {
            if (waiting.size() == MAX_WAITING) {
                waiting.forEach(early -> add(early.seen()));
                waiting.clear();
                placedNanos = seen.nanos();
            }
            waiting.add(new Waiting(seen, lastEventNanos));
        } else {
            add(seen);
        }
        if (observation instanceof Placed) {
            placedNanos = seen.nanos();
        }
        if (!(observation instanceof Request)) {
            lastEventNanos = seen.nanos();
        }
    }

    private void add(TimedObservation<?> seen) {
        lastNanos = Math.max(lastNanos, seen.nanos());
        cluster.add(seen.nanos(), seen.observation());
        log.add(seen.nanos(), seen.observation());
        if (seen.observation() instanceof RunStarted) {
            first = seen;
        } else if (seen.observation() instanceof RunFinished end) {
            finished = end;
        } else if (seen.observation() instanceof TestEnded test) {
            isAborted = test.aborted();
        } else if (seen.observation() instanceof Placed here) {
            placed = here;
        } else if (seen.observation() instanceof StockDifference difference) {
            add(differences, MAX_RESULTS, difference);
        } else if (seen.observation() instanceof Request request) {
            requests.add(request);
        } else if (seen.observation() instanceof HistoryJudged history) {
            add(history);
        } else if (seen.observation() instanceof Check check) {
            add(seen.nanos(), check);
        } else if (seen.observation() instanceof Measurement measurement) {
            add(measurements, MAX_RESULTS, new TimedObservation<>(seen.time(), seen.nanos(), measurement));
        } else if (seen.observation() instanceof Step step) {
            add(seen.nanos(), step);
        } else if (seen.observation() instanceof Phase phase) {
            add(seen.nanos(), phase);
        } else if (seen.observation() instanceof Promised promised) {
            add(promises, promised.held() ? MAX_PROMISES : 2 * MAX_PROMISES, promised);
        } else if (seen.observation() instanceof JobTried trial && tried.size() < MAX_JOB_TRIALS) {
            tried.add(trial);
            RehearsalSummary.failedStep(trial).ifPresent(this::markFailed);
        } else if (seen.observation() instanceof Diagnosed diagnosed) {
            add(diagnoses, MAX_JOB_TRIALS, diagnosed.diagnosis());
        } else if (seen.observation() instanceof Fault fault) {
            add(seen.nanos(), fault);
        }
    }

    private <T> void add(List<T> results, int max, T result) {
        if (results.size() < max) {
            results.add(result);
        } else {
            resultsLeftOut++;
        }
    }

    private void add(HistoryJudged history) {
        if (histories.size() < (history.verdict() == Verdict.FAILED ? 2 * MAX_HISTORIES : MAX_HISTORIES)) {
            histories.add(history);
        } else {
            historiesLeftOut++;
        }
    }

    private void add(long nanos, Check check) {
        CheckKey key = new CheckKey(check.id(), check.name());
        if (checks.containsKey(key) || checks.size() < (check.passed() ? MAX_RESULTS : 2 * MAX_RESULTS)) {
            checks.merge(key, CheckResult.of(nanos, check), CheckResult::and);
        } else {
            resultsLeftOut++;
        }
        Tone tone = check.passed() ? Tone.UP : Tone.FAILED;
        checkLane.add(new Bar(nanos, nanos, tone, check.passed() ? "" : "failed", Words.describe(check)));
    }

    private void add(long nanos, Step step) {
        String name = step.description();
        if (step.stage() == StepStage.STARTED) {
            unfinishedSteps.computeIfAbsent(name, unknown -> new ArrayDeque<>()).push(nanos);
            return;
        }
        long length = step.duration().orElse(Duration.ZERO).toNanos();
        add(
                stepTimes,
                MAX_RESULTS,
                new StepTime(name, StepTime.Kind.STEP, nanos, length, step.error(), step.kind(), step.id()));
        Deque<Long> starts = unfinishedSteps.getOrDefault(name, new ArrayDeque<>());
        long from = starts.isEmpty() ? Math.max(0, nanos - length) : starts.pop();
        if (starts.isEmpty()) {
            unfinishedSteps.remove(name);
        }
        boolean failed = step.stage() == StepStage.FAILED;
        String error = failed ? ": " + step.error().orElse("failed") : "";
        addStepBar(new Bar(from, nanos, failed ? Tone.FAILED : Tone.DONE, name, name + error));
    }

    private void add(long nanos, Phase phase) {
        String name = phase.name();
        long length = phase.duration().toNanos();
        add(
                stepTimes,
                MAX_RESULTS,
                new StepTime(
                        name,
                        StepTime.Kind.PHASE,
                        nanos,
                        length,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
        phaseLane.add(new Bar(Math.max(0, nanos - length), nanos, Tone.DONE, name, "phase " + name));
    }

    private void add(long nanos, Fault fault) {
        if (faultsLeftOut.contains(fault.id())) {
            return;
        }
        boolean hasRoom = faults.size() < MAX_FAULTS
                || faults.keySet().stream().limit(MAX_FAULTS).anyMatch(fault.id()::equals);
        FaultReport reached =
                faults.getOrDefault(fault.id(), FaultReport.of(fault)).reached(nanos, fault);
        if (hasRoom || (reached.isActive() && faults.size() < 2 * MAX_FAULTS)) {
            faults.put(fault.id(), reached);
        } else {
            faults.remove(fault.id());
            faultsLeftOut.add(fault.id());
        }
    }

    /** A rehearsal may know only afterwards at which step its problem has shown. That is the last one of this name. */
    private void markFailed(String step) {
        String label = new Bar(0, 0, Tone.DONE, step, "").label();
        stepLanes.stream()
                .flatMap(lane -> lane.bars().stream().map(bar -> Map.entry(lane, bar)))
                .filter(found -> found.getValue().label().equals(label))
                .max(Comparator.comparingLong(found -> found.getValue().toNanos()))
                .ifPresent(found -> found.getKey().fail(found.getValue(), step + ": the problem showed here"));
    }

    private void addStepBar(Bar bar) {
        addBar(stepLanes, "steps", bar);
    }

    /** Puts a bar into the first lane that is free at its start. */
    private static void addBar(List<LaneBuilder> lanes, String name, Bar bar) {
        int lane = 0;
        while (lane < lanes.size()
                && lane < MAX_STEP_LANES - 1
                && lanes.get(lane).last().toNanos() > bar.fromNanos()) {
            lane++;
        }
        if (lane == lanes.size()) {
            lanes.add(new LaneBuilder(lane == 0 ? name : name + " meanwhile"));
        }
        lanes.get(lane).add(bar);
    }

    private RunReport report(Path runFile, RunFileEnd end) {
        TimedObservation<?> beginning = requireNonNull(first);
        Path nodes = runFile.toAbsolutePath().normalize().resolveSibling(NodeFiles.FOLDER);
        NodeFiles files = new NodeFiles(nodes, beginning);
        KeptRun kept = KeptRun.of(runFile);
        WorkByHand work = new WorkByHand(kept, beginning, lastNanos);
        Ending ending = Ending.of(Optional.ofNullable(finished), end, isAborted);
        List<String> attachments;
        if (work.isEmpty()) {
            attachments = addAgents(work, files);
        } else {
            attachments = add(work, files);
            ending = ending.afterWorkByHand(kept.isFull());
        }
        List<Entry> entries = log.entries();
        return new RunReport(
                (RunStarted) beginning.observation(),
                Optional.ofNullable(placed),
                ending,
                lastNanos,
                lanes(work.commands()),
                List.copyOf(faults.values()),
                List.copyOf(checks.values()),
                measurements,
                stepTimes,
                requests.build(lastNanos),
                histories.isEmpty() ? List.of() : JudgedHistory.read(runFile, histories, lastNanos),
                promises,
                tried,
                log.failures(),
                entries,
                new LeftOut(
                        log.failuresLeftOut(),
                        resultsLeftOut,
                        faultsLeftOut.size(),
                        historiesLeftOut,
                        log.size() - entries.size()),
                Stream.concat(TaskFiles.list(runFile).stream(), attachments.stream())
                        .toList(),
                differences,
                work.commands(),
                diagnosis(),
                outcome);
    }

    /** A test may run several trials. */
    private Diagnosis diagnosis() {
        return new Diagnosis(
                diagnoses.stream()
                        .flatMap(ofTrial -> ofTrial.problems().stream())
                        .distinct()
                        .sorted(Comparator.comparing(Problem::severity))
                        .toList(),
                diagnoses.stream()
                        .flatMap(ofTrial -> ofTrial.otherChanges().stream())
                        .distinct()
                        .toList());
    }

    /**
     * Adds the agents' logs for the run of a test. One of an earlier release has the agents' logs only if it has kept its files. Returns
     * the names of these.
     */
    private List<String> addAgents(WorkByHand work, NodeFiles files) {
        AgentHistory agents = new AgentHistory(files.first());
        agentLogs.forEach(
                own -> files.addLines(own.node() + "/" + own.service(), own.lines().stream(), List.of(agents)));
        List<NodeFiles.Lines> readers = new ArrayList<>(agentLogs.isEmpty() ? List.of(agents) : List.of());
        if (!log.failures().isEmpty()) {
            readers.add(log::addLogLine);
        }
        List<String> names = files.read(readers);
        List<TimedObservation<?>> recorded = new ArrayList<>();
        waiting.forEach(own -> recorded.add(agents.dated(own.seen(), own.earliest())));
        // The files are saved after the verdict.
        long endNanos = lastNanos;
        add(
                agents,
                agents.merged(recorded, work, placedNanos).stream()
                        .filter(seen -> seen.nanos() <= endNanos)
                        .toList());
        return names;
    }

    /** Adds the commands and logs of a cluster that {@code nonet up} left running. Returns the names of the files. */
    private List<String> add(WorkByHand work, NodeFiles files) {
        waiting.forEach(ofLaunch -> add(ofLaunch.seen()));
        log.addCommands(lastNanos, work.commands());
        AgentHistory agents = new AgentHistory(files.first());
        List<String> names = files.read(List.of(log::addLogLine, agents));
        List<TimedObservation<?>> all = agents.with(work);
        add(agents, all);
        outcome = OutcomeReader.read(work, agents, new Observations(all));
        boolean isSilent = agents.servers(ClusterSystem.NOMAD).stream()
                .anyMatch(server ->
                        work.stateWhenSaved(server, Optional.of("nomad")).isPresent());
        if (isSilent) {
            cluster.nomadGaveNoAnswer();
        }
        return names;
    }

    private void add(AgentHistory agents, List<TimedObservation<?>> merged) {
        for (int i = 0; i < merged.size(); i++) {
            TimedObservation<?> seen = merged.get(i);
            Set<ClusterSystem> unknown = agents.leadersUnknownAfter(merged, i);
            if (unknown.isEmpty() || !(seen.observation() instanceof LeaderChanged)) {
                add(seen);
            }
            unknown.forEach(system -> cluster.leaderIsUnknown(seen.nanos(), system));
        }
        cluster.add(agents);
    }

    private List<LaneGroup> lanes(List<TypedCommand> commands) {
        List<LaneBuilder> commandLanes = new ArrayList<>();
        commands.forEach(command -> addBar(commandLanes, "commands", command.bar()));
        unfinishedSteps.forEach((name, starts) -> starts.forEach(
                start -> addStepBar(new Bar(start, lastNanos, Tone.UNPROVED, name, name + ": did not end"))));
        List<LaneBuilder> stepsAndChecks = new ArrayList<>(stepLanes);
        stepsAndChecks.add(0, phaseLane);
        stepsAndChecks.add(checkLane);
        List<LaneBuilder> faultLanes =
                faults.values().stream().map(FaultReport::lane).toList();
        List<LaneGroup> groups = new ArrayList<>(List.of(
                new LaneGroup("Commands", LaneBuilder.build(commandLanes, lastNanos), 0),
                new LaneGroup("Faults", LaneBuilder.build(faultLanes, lastNanos), faultsLeftOut.size()),
                cluster.leadersAndMembers(lastNanos),
                cluster.nodes(lastNanos),
                new LaneGroup("Steps and checks", LaneBuilder.build(stepsAndChecks, lastNanos), 0),
                cluster.deployments(lastNanos),
                cluster.allocations(lastNanos)));
        groups.removeIf(group -> group.lanes().isEmpty());
        return LaneBuilder.limited(groups, MAX_BARS);
    }

    /**
     * Returns the changes in the order of time, from the end of the launch on.
     *
     * @throws io.nonet.observe.files.internal.RunFileException if the run cannot be read
     */
    public static List<TimedObservation<?>> readChanges(Path runFile) {
        KeptRun run = KeptRun.of(runFile);
        List<TimedObservation<?>> launch =
                RunFileReader.read(runFile).observations().all();
        AgentHistory agents = new AgentHistory(launch.get(0));
        new NodeFiles(run.folder().resolve(NodeFiles.FOLDER), launch.get(0)).read(List.of(agents));
        return agents.with(new WorkByHand(run, launch.get(0), launch.getLast().nanos())).stream()
                .filter(seen -> CHANGES.contains(seen.observation().getClass()))
                .toList();
    }
}
