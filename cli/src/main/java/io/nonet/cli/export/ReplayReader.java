package io.nonet.cli.export;

import io.nonet.cli.command.ExitCode;
import io.nonet.cli.export.Replay.Action;
import io.nonet.cli.export.Replay.Follow;
import io.nonet.cli.export.Replay.Step;
import io.nonet.cluster.LaunchedTopology;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.VisibleText;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the commands of a record that can be replayed, and says why it leaves the others out. */
final class ReplayReader {
    private static final Set<String> REPLAYED = Set.of(
            "exec",
            "cp",
            "partition",
            "slow",
            "loss",
            "disk",
            "starve",
            "kill",
            "pause",
            "resume",
            "restart",
            "seal",
            "heal",
            "upgrade",
            "configure",
            "node",
            "snapshot",
            "rotate",
            "stop",
            "start");

    /** The commands that let the user call the cluster directly. */
    private static final Set<String> OPENING = Set.of("env", "ui", "forward");

    /** A shell without a script, or a program that is told to read its input. */
    private static final Pattern NEEDS_INPUT = Pattern.compile(
            "(?s)(\\S*/)?((ba|da)?sh( -[ilsex]+)*|(ba|da)?sh -c cat *>[^<]*|(tee|vim?|nano) .*|(consul|nomad|vault) .*[ =]-|curl .*@-( .*)?)");

    private final Topology topology;
    private final SecretVariables secrets;
    private final ReplayFiles files;
    private final List<Step> steps = new ArrayList<>();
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
        return read(name, topology, run.commands(), run.isFull());
    }

    static Replay read(String name, Topology topology, List<RecordedCommand> commands, boolean isFull) {
        ReplayReader reader = new ReplayReader(topology);
        commands.forEach(reader::add);
        if (isFull) {
            reader.omissions.add("Not replayed: all commands after the record had reached its size limit.");
        }
        if (reader.steps.isEmpty() && reader.omissions.isEmpty()) {
            throw new WrongFileException("Cannot replay the run " + name
                    + ": it has no fault, operation or nonet exec. Calls past Nonet are not recorded.");
        }
        return new Replay(
                name,
                reader.toLaunch(),
                reader.files.texts(),
                reader.secrets.all(),
                reader.actions(commands),
                List.copyOf(reader.warnings),
                reader.omissions);
    }

    private void add(RecordedCommand command) {
        CommandWords words = CommandWords.of(command.words());
        String name = command.words().get(0);
        boolean changedFaults =
                !command.observations().values(Observation.Fault.class).isEmpty();
        if (name.equals("down") || (isWrongUsage(words, command) && !changedFaults)) {
            return;
        }
        if (OPENING.contains(name)) {
            warnings.add("Not captured: calls that went past Nonet after nonet " + name + ".");
        } else if (!REPLAYED.contains(name)) {
            omit(words, name.equals("image") ? "the record has no images" : "it is no fault, operation or exec");
        } else if (command.exitCode().isEmpty() && !changedFaults) {
            omit(words, "it was interrupted or killed, or still runs");
        } else if (command.usedStandardInput()
                && NEEDS_INPUT.matcher(String.join(" ", words.program())).matches()) {
            omit(words, "the record lacks what was typed or piped into it");
        } else {
            files.relocate(steps.size() + 1, words, command)
                    .ifPresentOrElse(
                            relocated -> addStep(relocated, command),
                            () -> omit(words, "the record has only small text files"));
        }
    }

    /** A program on a node may end with the same code. */
    private boolean isWrongUsage(CommandWords words, RecordedCommand command) {
        Set<String> known = new HashSet<>();
        topology.nodes().forEach(node -> known.add(node.name()));
        command.observations().values(Observation.NodesNamed.class).forEach(named -> known.add(named.word()));
        boolean ranProgram = !words.program().isEmpty()
                && known.containsAll(List.of(String.join(",", words.operands()).split(",", -1)));
        return command.exitCode().equals(OptionalInt.of(ExitCode.USAGE)) && !ranProgram;
    }

    private void omit(CommandWords words, String reason) {
        omissions.add("Not replayed, since " + reason + ": nonet " + words + " (after "
                + (steps.isEmpty() ? "the launch" : "step " + steps.size()) + ")");
    }

    private void addStep(CommandWords typed, RecordedCommand command) {
        int number = steps.size() + 1;
        CommandWords words = secrets.inStep(number, typed);
        if (command.usedStandardInput()) {
            omissions.add("Not captured: the standard input of step " + number + ". It is empty in the replay.");
        }
        if (command.exitCode().isEmpty()) {
            warnings.add("Step " + number
                    + " was interrupted or killed. The replay does to faults what it had done by then.");
            words = asFarAsItGot(words, command);
        }
        steps.add(new Step(number, words, command, false));
    }

    private static CommandWords asFarAsItGot(CommandWords words, RecordedCommand command) {
        CommandWords untimed = words.without("--for").without("--wait");
        Optional<Instant> healed = Pacing.timeOf(FaultStage.HEALED, command);
        if (!words.has("--for") || healed.isEmpty()) {
            return untimed;
        }
        Instant began = Pacing.timeOf(FaultStage.PROVED, command).orElse(healed.get());
        return untimed.with(
                "--for", Math.max(1, Duration.between(began, healed.get()).toSeconds()) + "s");
    }

    private List<Action> actions(List<RecordedCommand> commands) {
        List<Action> actions = new ArrayList<>();
        Pacing pacing = new Pacing(
                steps.isEmpty() ? Instant.EPOCH : steps.get(0).recorded().started());
        for (Step alone : steps) {
            boolean overlaps = alone.number() < steps.size()
                    && steps.get(alone.number())
                            .recorded()
                            .started()
                            .isBefore(alone.recorded().ended());
            Step step = new Step(alone.number(), alone.words(), alone.recorded(), overlaps);
            actions.addAll(pacing.before(step));
            roles(step).stream().filter(role -> matters(role, step)).forEach(actions::add);
            actions.add(step);
        }
        actions.addAll(pacing.atEnd(commands.stream()
                .filter(command -> command.words().get(0).equals("down"))
                .map(RecordedCommand::started)
                .findFirst()));
        return actions;
    }

    /** What the words for leaders and followers meant in a step. */
    static List<Follow> roles(Step step) {
        Map<String, Set<String>> meanings = new LinkedHashMap<>();
        for (Observation.NodesNamed named : step.recorded().observations().values(Observation.NodesNamed.class)) {
            if (named.word().matches("(leader|followers?):\\w+")) {
                meanings.computeIfAbsent(named.word(), word -> new LinkedHashSet<>())
                        .addAll(named.nodes());
            }
        }
        List<Follow> roles = new ArrayList<>();
        meanings.forEach((word, nodes) -> roles.add(new Follow(
                String.join(",", Collections.nCopies(word.startsWith("follower:") ? nodes.size() : 1, word)),
                List.copyOf(nodes))));
        return roles;
    }

    /** A mere look at the leader gives no other names to the nodes, unless the user goes on to name that one. */
    private boolean matters(Follow role, Step step) {
        return !step.words().is("exec", "cp")
                || steps.stream().skip(step.number()).anyMatch(later -> !later.words()
                        .named(Set.copyOf(role.nodes()))
                        .isEmpty());
    }

    /** In any subnet, so that it can run beside the recorded cluster, unless addresses are needed. */
    private Topology toLaunch() {
        TopologyBuilder builder = topology.toBuilder().name(Topology.nineNodes().name());
        String subnet = topology.subnet().orElseThrow().toString();
        String prefix = subnet.substring(0, subnet.lastIndexOf('.') + 1);
        Stream<String> texts = Stream.concat(
                files.texts().values().stream().map(ReplayFiles.Content::text),
                steps.stream().flatMap(step -> step.words().program().stream()));
        if (texts.noneMatch(text -> text.contains(prefix))) {
            return builder.anySubnet().build();
        }
        warnings.add("Commands or files have addresses of nodes, so the replay needs the subnet " + subnet
                + ". An address does not follow a role, and a droplet's may be another node's on Docker.");
        return builder.build();
    }
}
