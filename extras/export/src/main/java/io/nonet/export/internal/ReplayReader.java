package io.nonet.export.internal;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cluster.internal.LaunchedTopology;
import io.nonet.export.internal.Replay.Step;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.CommandCalled;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.reports.model.RunReader;
import io.nonet.support.internal.VisibleText;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds a {@link Replay} from the recorded commands of a cluster. It chooses those that can be repeated, and says why it leaves the others out. */
final class ReplayReader {
    /** The commands that let the user call the cluster directly. */
    private static final Set<String> OPENING = Set.of("env", "ui", "forward");

    /** A shell without a script, or a program that is told to read its input. */
    private static final Pattern NEEDS_INPUT = Pattern.compile(
            "(?s)(\\S*/)?((ba|da)?sh( -[ilsex]+)*|(ba|da)?sh -c cat *>[^<]*|(tee|vim?|nano) .*|(consul|nomad|vault) .*[ =]-|curl .*@-( .*)?)");

    private record Replayed(Call call, RecordedCommand recorded) {}

    private final Topology topology;
    private final SecretVariables secrets;
    private final ReplayFiles files;
    private final List<Replayed> steps = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<String> omissions = new ArrayList<>();

    private ReplayReader(Topology topology) {
        this.topology = topology;
        this.secrets = new SecretVariables(topology);
        this.files = new ReplayFiles(topology, secrets);
    }

    static Replay read(KeptRun run) {
        String name = VisibleText.of(String.valueOf(run.folder().getFileName()));
        Topology topology = LaunchedTopology.read(run.folder())
                .orElseThrow(() -> new WrongFileException("Cannot replay the run " + name
                        + ": it has no record of a kept cluster. Name a run of nonet up."));
        List<String> losses = new ArrayList<>();
        if (run.lacksCommands()) {
            losses.add("Not replayed: the commands that are missing, since " + KeptRun.INCOMPLETE + ".");
        }
        if (run.isFull()) {
            losses.add("Not replayed: all commands after the record had reached its size limit.");
        }
        return read(name, topology, run.commands(), RunReader.readChanges(run.runFile()), losses);
    }

    static Replay read(
            String name,
            Topology topology,
            List<RecordedCommand> commands,
            List<TimedObservation<?>> history,
            List<String> losses) {
        ReplayReader reader = new ReplayReader(topology);
        commands.forEach(reader::add);
        reader.omissions.addAll(losses);
        if (reader.steps.isEmpty() && reader.omissions.isEmpty()) {
            throw new WrongFileException("Cannot replay the run " + name
                    + ": it has no job, fault, operation or nonet exec. Calls past Nonet are not recorded.");
        }
        if (history.isEmpty()) {
            reader.warnings.add(
                    "The record has no logs yet, so it knows no leaders or allocations. Run nonet report, and export again.");
        }
        List<Step> steps = reader.steps(history);
        return new Replay(
                name,
                reader.toLaunch(),
                reader.files.texts(),
                reader.secrets.all(),
                steps,
                history,
                commands.stream()
                        .filter(command -> command.words().get(0).equals("down"))
                        .map(RecordedCommand::started)
                        .findFirst(),
                List.copyOf(reader.warnings),
                reader.omissions);
    }

    private void add(RecordedCommand command) {
        String name = command.words().get(0);
        // The records of earlier releases have only the words.
        Optional<Call> call = command.observations().values(CommandCalled.class).stream()
                .findFirst()
                .or(() -> Calls.of(command.words(), topology))
                .map(Call::new);
        boolean changedFaults =
                !command.observations().values(Observation.Fault.class).isEmpty();
        boolean hasNoNews = name.equals("up")
                && call.filter(own -> !JobSteps.startsJobs(own)).isPresent();
        if (name.equals("down") || hasNoNews || (isWrongUsage(call, command) && !changedFaults)) {
            return;
        }
        if (OPENING.contains(name)) {
            warnings.add("Not captured: the calls that your own programs made after nonet " + name + ".");
        } else if (call.isEmpty()) {
            omit(
                    command,
                    switch (name) {
                        case "image" -> "the record has no images";
                        case "up" -> "it did not end, or its jobs had builds, a dispatch, or only some had stand-ins";
                        default -> "it is no fault, operation or exec";
                    });
        } else if (command.exitCode().isEmpty() && !changedFaults) {
            omit(command, "it was interrupted or killed, or still runs");
        } else if (command.usedStandardInput()
                && NEEDS_INPUT
                        .matcher(String.join(" ", call.get().data().program()))
                        .matches()) {
            omit(command, "the record lacks what was typed or piped into it");
        } else {
            files.relocate(steps.size() + 1, call.get(), command)
                    .ifPresentOrElse(
                            relocated -> addStep(relocated, command),
                            () -> omit(command, "the record has only small text files"));
        }
    }

    /** A program on a node may end with the same code. */
    private boolean isWrongUsage(Optional<Call> call, RecordedCommand command) {
        Set<String> known = new HashSet<>();
        topology.nodes().forEach(node -> known.add(node.name()));
        command.observations().values(Observation.NodesNamed.class).forEach(named -> known.add(named.word()));
        boolean ranProgram = call.isPresent()
                && call.get().invokes("exec")
                && known.containsAll(List.of(call.get().texts().get(0).split(",", -1)));
        return command.exitCode().equals(OptionalInt.of(ExitCode.USAGE)) && !ranProgram;
    }

    private void omit(RecordedCommand command, String reason) {
        omissions.add("Not replayed, since " + reason + ": nonet " + Call.describe(command.words()) + " (after "
                + (steps.isEmpty() ? "the launch" : "step " + steps.size()) + ")");
    }

    private void addStep(Call typed, RecordedCommand command) {
        int number = steps.size() + 1;
        Call call = secrets.inStep(number, typed);
        if (command.usedStandardInput()) {
            omissions.add("Not captured: the standard input of step " + number + ". It is empty in the replay.");
        }
        if (command.exitCode().isEmpty()) {
            warnings.add("Step " + number
                    + " was interrupted or killed. The replay does to faults what it had done by then.");
            call = asFarAsItGot(call, command);
        }
        steps.add(new Replayed(call, command));
    }

    private static Call asFarAsItGot(Call call, RecordedCommand command) {
        Optional<Instant> healed = Pacing.timeOf(FaultStage.HEALED, command);
        if (call.lasting().isEmpty() || healed.isEmpty()) {
            return call.cutShort(Optional.empty());
        }
        Instant began = Pacing.timeOf(FaultStage.PROVED, command).orElse(healed.get());
        return call.cutShort(Optional.of(Duration.ofSeconds(
                Math.max(1, Duration.between(began, healed.get()).toSeconds()))));
    }

    private List<Step> steps(List<TimedObservation<?>> history) {
        NameBindings bindings =
                new NameBindings(topology, steps.stream().map(Replayed::call).toList(), warnings::add, omissions::add);
        StateHistory states = new StateHistory(history);
        List<Step> numbered = new ArrayList<>();
        for (Replayed step : steps) {
            int number = numbered.size() + 1;
            RecordedCommand recorded = step.recorded();
            boolean overlaps = number < steps.size()
                    && steps.get(number).recorded().started().isBefore(recorded.ended());
            List<Lookup.Variable> lookups =
                    bindings.before(number, step.call(), recorded, states.at(recorded.started()));
            Optional<Failure> failure = Failure.of(recorded, topology);
            if (failure.isEmpty()
                    && !JobSteps.startsJobs(step.call())
                    && recorded.exitCode().orElse(ExitCode.OK) != ExitCode.OK) {
                warnings.add("The record lacks the error of step " + number
                        + ", as when it had a terminal. So another error can pass for it.");
            }
            numbered.add(new Step(number, step.call(), recorded, overlaps, lookups, bindings.of(step.call()), failure));
        }
        files.texts()
                .forEach((path, file) -> Piece.names(List.of(file.text())).stream()
                        .filter(bindings::has)
                        .forEach(word -> warnings.add("The file " + VisibleText.of(path) + " has " + word
                                + ", which stays as it is there, while the steps look it up.")));
        return numbered;
    }

    /** Returns the topology to launch. It has any subnet, so that it can run beside the recorded cluster, unless addresses are needed. */
    private Topology toLaunch() {
        Topology.Builder builder =
                topology.toBuilder().name(Topology.nineNodes().name());
        String subnet = topology.subnet().orElseThrow().toString();
        String prefix = subnet.substring(0, subnet.lastIndexOf('.') + 1);
        Stream<String> texts = Stream.concat(
                files.texts().values().stream().map(ReplayFiles.Content::text),
                steps.stream().flatMap(step -> step.call().data().program().stream()));
        if (texts.noneMatch(text -> text.contains(prefix))) {
            return builder.anySubnet().build();
        }
        warnings.add("Commands or files have addresses of nodes, so the replay needs the subnet " + subnet
                + ". An address does not follow a role, and a droplet's may be another node's on Docker.");
        return builder.build();
    }
}
