package io.nonet.reports.model;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.CommandStarted;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.State;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.reports.model.internal.Words;
import io.nonet.support.internal.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The commands that the user has run on a cluster that {@code nonet up} left running, and what they recorded. Each command is a process of
 * its own, so their records are merged by the wall clock.
 */
final class WorkByHand {
    private final TimedObservation<?> first;
    private final long launchNanos;
    private final List<TypedCommand> commands = new ArrayList<>();
    private final List<RecordedCommand> recorded;
    private final Observations gathered;
    private final Path logs;

    /**
     * @param first the launch's first observation
     * @param launchNanos the time of its last
     */
    WorkByHand(KeptRun run, TimedObservation<?> first, long launchNanos) {
        this.first = first;
        this.launchNanos = launchNanos;
        this.recorded = run.commands();
        this.gathered = new Observations(run.gathered());
        this.logs = run.folder().resolve(NodeFiles.FOLDER);
        for (RecordedCommand command : recorded) {
            long from = nanos(command.started());
            commands.add(new TypedCommand(
                    from, Math.max(from, nanos(command.ended())), ShellWord.line(command.words()), command.exitCode()));
        }
    }

    /** Since the run began; at least the end of the launch. */
    long nanos(Instant time) {
        return time.isBefore(first.time())
                ? launchNanos
                : Math.max(
                        launchNanos,
                        first.nanos() + Duration.between(first.time(), time).toNanos());
    }

    private TimedObservation<?> onRunClock(TimedObservation<?> seen) {
        long nanos = nanos(seen.time());
        Observation observation = seen.observation();
        if (observation instanceof Request request) {
            // Its start is by the clock of its own process.
            observation = new Request(
                    request.client(),
                    request.operation(),
                    request.target(),
                    request.key(),
                    request.value(),
                    request.outcome(),
                    Math.max(0, nanos - request.latency().toNanos()),
                    request.latency(),
                    request.error(),
                    request.freshness());
        }
        return new TimedObservation<>(seen.time(), nanos, observation);
    }

    /** True for the run of a test, which has all in its run file. */
    boolean isEmpty() {
        return recorded.isEmpty() && gathered.all().isEmpty();
    }

    List<TypedCommand> commands() {
        return List.copyOf(commands);
    }

    List<RecordedCommand> recorded() {
        return recorded;
    }

    boolean runs(ClusterSystem system) {
        return ((RunStarted) first.observation()).versions().containsKey(Words.of(system));
    }

    /** When the logs and what Nomad remembers were last saved; empty if they never were. */
    OptionalLong savedNanos() {
        return gathered.ofType(Phase.class).stream()
                .mapToLong(phase -> nanos(phase.time()))
                .max();
    }

    /** Whether commands have followed since then. The removal begins by saving, and then leaves nothing to save. */
    boolean goesOnAfterSaving() {
        long saved = savedNanos().orElse(0);
        return recorded.stream()
                .anyMatch(command -> !command.words().getFirst().equals("down") && nanos(command.ended()) > saved);
    }

    /** Of a machine or an agent: {@code DOWN} if it was off then, {@code FROZEN} if it gave no answer, and else empty. */
    Optional<State> stateWhenSaved(String node, Optional<String> service) {
        return gathered.values(NodeState.class).stream()
                .filter(state -> state.node().equals(node) && state.service().equals(service))
                .map(NodeState::state)
                .findFirst();
    }

    /** The names of the nodes at the launch. */
    List<String> nodes() {
        return ((RunStarted) first.observation())
                .nodes().stream().map(RunStarted.Node::name).toList();
    }

    boolean hasLogs(String node) {
        return Files.isDirectory(logs.resolve(node));
    }

    /** Whether {@code nonet stop} was stopping the whole cluster at this time, or began at most {@code slackNanos} later. */
    boolean stopAt(long nanos, long slackNanos) {
        return stops().anyMatch(stop -> stop.fromNanos() - slackNanos <= nanos && nanos <= stop.toNanos());
    }

    /** When the first such command began that has succeeded after this time. */
    OptionalLong firstStopAfter(long nanos) {
        return stops().filter(stop -> stop.exitCode().orElse(-1) == 0 && stop.toNanos() >= nanos)
                .mapToLong(TypedCommand::fromNanos)
                .findFirst();
    }

    private Stream<TypedCommand> stops() {
        return commands.stream().filter(command -> command.line().matches("stop( --\\S+)*"));
    }

    /** What could not be saved then. */
    List<String> warningsOfSaving() {
        return gathered.values(Step.class).stream().map(Step::description).toList();
    }

    /**
     * All observations of the commands and of the gathering, on the clock of the run.
     *
     * @param dated gives an observation its time, which is not before the second argument
     */
    List<TimedObservation<?>> observations(BiFunction<TimedObservation<?>, Long, TimedObservation<?>> dated) {
        List<TimedObservation<?>> all = new ArrayList<>();
        for (RecordedCommand command : recorded) {
            long earliest = launchNanos;
            for (TimedObservation<?> own : command.observations().all()) {
                TimedObservation<?> seen = dated.apply(onRunClock(own), earliest);
                // The record has the whole logs.
                if (!(seen.observation() instanceof Observation.AgentLog)) {
                    all.add(seen);
                }
                if (seen.observation() instanceof CommandStarted
                        || (seen.observation() instanceof Fault fault && fault.stage() != FaultStage.INJECTED)) {
                    earliest = seen.nanos();
                }
            }
        }
        gathered.all().stream()
                .filter(seen -> !(seen.observation() instanceof NodeState))
                .forEach(seen -> all.add(onRunClock(seen)));
        return all;
    }

    long launchNanos() {
        return launchNanos;
    }
}
