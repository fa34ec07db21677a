package io.nonet.export.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.Injections;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.fault.NoRepair;
import io.nonet.export.internal.Replay.Step;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.CommandCalled.Argument;
import io.nonet.observe.Observation.CommandCalled.Invocation;
import io.nonet.observe.internal.Repair;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the steps of a {@link Replay} of recorded commands as the statements of a JUnit test, which has the variables {@code cluster},
 * {@code operator} and {@code folder}.
 */
final class JavaSteps {
    private static final String ASSERTJ = "org.assertj.core.api.Assertions";

    /** The start of a step, or the end of one that goes on during others, or that heals its own faults. */
    private record Event(Instant time, Step step, boolean isEnd) {}

    private final Replay replay;
    private final JavaSource java;
    private final Variables variables = new Variables();
    private final StateWaits waits;

    /** They are asked at the end, when it is known which variables are used. An empty one is left out. */
    private final List<Supplier<String>> statements = new ArrayList<>();

    private final List<String> omissions;
    private final List<String> shortened = new ArrayList<>();

    /** The variables for the results of steps, by their numbers. */
    private final Map<Integer, String> results = new HashMap<>();

    private final Set<String> activeFaults = new HashSet<>();
    private final Optional<Step> symptom;
    /** The steps that injected the faults, by the faults' ids. */
    private final Map<String, List<Step>> injections = new HashMap<>();

    private int lastInjection;
    private boolean isMarked;
    private boolean repairs = true;

    JavaSteps(Replay replay, JavaSource java) {
        this.replay = replay;
        this.java = java;
        this.waits = new StateWaits(replay);
        this.omissions = new ArrayList<>(replay.omissions());
        this.symptom = symptom();
        for (Step step : replay.steps()) {
            for (String id : step.injected()) {
                injections.computeIfAbsent(id, any -> new ArrayList<>()).add(step);
                lastInjection = step.number();
            }
        }
    }

    /** Of the steps that look at the cluster after its first change: the last that failed, else the last during a fault, else the last. */
    private Optional<Step> symptom() {
        List<Step> steps = replay.steps();
        int first = steps.stream()
                .filter(step -> step.call().changesCluster())
                .mapToInt(Step::number)
                .findFirst()
                .orElse(0);
        Set<Integer> duringFaults = stepsDuringFaults();
        return steps.stream()
                .filter(step -> step.number() >= first
                        && (step.call().invokes("exec") || step.failure().isPresent()))
                .max(Comparator.comparing((Step step) -> step.exitCode() != ExitCode.OK)
                        .thenComparing(step -> duringFaults.contains(step.number()))
                        .thenComparingInt(Step::number));
    }

    /** The numbers of the steps that begin while a fault holds. A step has healed its faults once it has ended. */
    private Set<Integer> stepsDuringFaults() {
        Set<Integer> numbers = new HashSet<>();
        Map<String, Integer> active = new HashMap<>();
        Queue<Step> running =
                new PriorityQueue<>(Comparator.comparing(step -> step.recorded().ended()));
        for (Step step : replay.steps()) {
            while (!running.isEmpty()
                    && !running.element()
                            .recorded()
                            .ended()
                            .isAfter(step.recorded().started())) {
                Step ended = running.remove();
                ended.healed().forEach(id -> active.remove(id));
                if (ended.healsAll()) {
                    active.values().removeIf(number -> number <= ended.number());
                }
            }
            if (!active.isEmpty()) {
                numbers.add(step.number());
            }
            step.injected().forEach(id -> active.put(id, step.number()));
            running.add(step);
        }
        return numbers;
    }

    /** Call it once. */
    List<String> statements() {
        Optional<Event> before = Optional.empty();
        for (Event event : events()) {
            if (event.isEnd()) {
                end(event, before.orElseThrow());
            } else {
                before.ifPresent(last -> waitFor(event, last));
                start(event.step());
            }
            before = Optional.of(event);
        }
        if (symptom.isEmpty()) {
            if (!isMarked && !replay.steps().isEmpty()) {
                waits.until(replay.removed().orElse(Instant.MAX), !activeFaults.isEmpty())
                        .forEach(wait -> add(statement(wait, replay.steps().getLast())));
                markPlace();
            }
            omissions.add("The test checks nothing. Write your assertion, and then delete its last line.");
        }
        if (!omissions.isEmpty()) {
            add(java.member("org.junit.jupiter.api.Assumptions", "abort") + "("
                    + JavaSource.literal(String.join(" ", omissions)) + ");");
        }
        return statements.stream()
                .map(Supplier::get)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Call it after {@link #statements}. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(replay.notes());
        omissions.stream().skip(replay.omissions().size()).forEach(notes::add);
        if (!shortened.isEmpty()) {
            notes.add("Pauses without a fault are left out. If one matters, add operator.hold: "
                    + String.join(", ", shortened) + ".");
        }
        return notes;
    }

    private List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (Step step : replay.steps()) {
            events.add(new Event(step.recorded().started(), step, false));
            if (isTimed(step)) {
                events.add(new Event(
                        Pacing.timeOf(FaultStage.HEALED, step.recorded())
                                .orElse(step.recorded().ended()),
                        step,
                        true));
            } else if (isInBackground(step)) {
                events.add(new Event(step.recorded().ended(), step, true));
            }
        }
        events.sort(Comparator.comparing(Event::time));
        return events;
    }

    /** Whether it is written as a fault, a hold and a healing, between which other steps and the assertion have room. */
    private static boolean isTimed(Step step) {
        return step.call().lasting().isPresent() && step.failure().isEmpty();
    }

    private static boolean isInBackground(Step step) {
        return step.overlaps() && !isTimed(step) && !JobSteps.startsJobs(step.call());
    }

    /** When the test is done with an event, by the record's clock. */
    private static Instant done(Event event) {
        Step step = event.step();
        if (event.isEnd() || !(isTimed(step) || isInBackground(step))) {
            return step.recorded().ended();
        }
        return Pacing.timeOf(FaultStage.PROVED, step.recorded()).orElse(event.time());
    }

    private void waitFor(Event next, Event last) {
        Step step = next.step();
        List<StateWaits.Wait> states = waits.until(next.time(), !activeFaults.isEmpty());
        for (StateWaits.Wait wait : states) {
            String statement = statement(wait, last.step());
            // The lookup of a leader waits for it, too.
            statements.add(() -> wait instanceof StateWaits.Leader leader
                            && step.lookups().stream()
                                    .anyMatch(lookup -> variables.isUsed(lookup)
                                            && lookup instanceof Lookup.Leader same
                                            && same.agent() == leader.agent())
                    ? ""
                    : statement);
        }
        Instant since = states.isEmpty() ? done(last) : waits.lastChange(done(last), next.time());
        StateWaits.pause(since, StateWaits.typed(step)).ifPresent(time -> {
            if (activeFaults.isEmpty()) {
                shortened.add(time.toSeconds() + " s before step " + step.number());
            } else {
                hold(time);
            }
        });
    }

    private String statement(StateWaits.Wait wait, Step last) {
        return switch (wait) {
            case StateWaits.Leader leader -> "operator.awaitLeader(" + java.constant(leader.agent()) + ");";
            case StateWaits.NoLeader none -> "operator.awaitNoLeader(" + java.constant(none.agent()) + ");";
            case StateWaits.Down down ->
                "operator.awaitDown(" + java.constant(down.agent()) + ", "
                        + text(Piece.of(down.node(), last.bindings())) + ");";
            case StateWaits.Running running -> allocations(running.job(), ClusterState.RUNNING, running.count()) + ";";
            default -> "operator.awaitReady();";
        };
    }

    private static String allocations(String job, String status, int count) {
        return "operator.awaitAllocations(" + JavaSource.literal(job) + ", " + JavaSource.literal(status) + ", " + count
                + ")";
    }

    private void hold(Duration time) {
        add("operator.hold(" + java.duration(time) + ");");
    }

    private void start(Step step) {
        for (Lookup.Variable lookup : step.lookups()) {
            statements.add(() -> variables.isUsed(lookup)
                    ? "String " + variables.name(lookup) + " = " + definition(lookup) + ";"
                    : "");
        }
        if (!step.healed().isEmpty() && step.injected().isEmpty()) {
            markPlaceBeforeHealing(step);
        }
        followRepair(step);
        if (JobSteps.startsJobs(step.call())) {
            new JobSteps(java, variables, this::path).write(step.call(), word -> text(Piece.of(word)), this::add);
            waits.took(step);
            finish(step);
            return;
        }
        List<String> calls = step.call().data().invocations().stream()
                .map(chain -> expression(chain, step))
                .filter(call -> !call.isEmpty())
                .toList();
        if (isInBackground(step)) {
            results.put(step.number(), variables.fresh("meanwhile"));
            add("var " + results.get(step.number()) + " = " + java.type(CompletableFuture.class) + ".runAsync("
                    + lambda(checked(calls, step)) + ", Thread::startVirtualThread);");
        } else if (step.failure().isEmpty()
                && !step.injected().isEmpty()
                && !step.call().invokes("restart")) {
            // It needs a variable only if a later step heals it.
            statements.add(() -> (results.containsKey(step.number())
                            ? java.type(Injections.class) + " " + results.get(step.number()) + " = "
                            : "")
                    + String.join(";\n", calls) + ";");
        } else {
            if (symptom.equals(Optional.of(step))) {
                add("// TODO: replace this symptom with what should happen instead.");
            }
            checked(calls, step).forEach(this::add);
        }
        waits.took(step);
        activeFaults.addAll(step.injected());
        if (!isTimed(step) && !isInBackground(step)) {
            finish(step);
        }
    }

    private void end(Event event, Event last) {
        Step step = event.step();
        if (isInBackground(step)) {
            if (symptom.equals(Optional.of(step))) {
                add("// TODO: replace the symptom in this step with what should happen instead.");
            }
            add(results.get(step.number()) + ".join();");
        } else if (step.injected().stream().anyMatch(activeFaults::contains)) {
            if (last.step().equals(step)) {
                hold(step.call().lasting().orElseThrow());
            } else {
                StateWaits.pause(done(last), event.time()).ifPresent(this::hold);
            }
            markPlaceBeforeHealing(step);
            add("operator.heal(" + result(step) + ");");
            if (step.injected().containsAll(activeFaults)) {
                add("operator.awaitReady();");
            }
        }
        finish(step);
    }

    private void finish(Step step) {
        activeFaults.removeIf(id -> step.healsAll()
                || step.healed().contains(id)
                || (isTimed(step) && step.injected().contains(id)));
        boolean leavesFaults = step.injected().stream().anyMatch(activeFaults::contains);
        boolean returnsEarly = step.call().invokes("heal", "healIds", "resume", "restart")
                && !step.call().invokes("awaitReady");
        if (step.call().changesCluster()
                && !leavesFaults
                && !returnsEarly
                && activeFaults.isEmpty()
                && !step.overlaps()) {
            waits.settled(step.recorded().ended());
        }
    }

    /** Without a symptom, the place is where the last fault still holds. */
    private void markPlaceBeforeHealing(Step healing) {
        if (symptom.isEmpty() && lastInjection <= healing.number()) {
            markPlace();
        }
    }

    private void markPlace() {
        if (!isMarked) {
            isMarked = true;
            add("// TODO: replace this line with an assertion of what must hold.");
        }
    }

    private void followRepair(Step step) {
        if (repairs && step.call().data().options().contains(NoRepair.OPTION)) {
            repairs = false;
            add("cluster.disableRepair();");
        } else if (!repairs
                && step.recorded().observations().values(Observation.Step.class).stream()
                        .anyMatch(seen -> seen.id().equals(Optional.of(Repair.STEP_ID)))) {
            omissions.add("Not replayed, since a test cannot turn repair on again: Nonet's help in step "
                    + step.number() + ".");
        }
    }

    /** The statements that make the calls, and compare how they end with the record. */
    private List<String> checked(List<String> calls, Step step) {
        Optional<Failure> failure = step.failure();
        List<String> phrases = new ArrayList<>();
        failure.ifPresent(failed -> failed.phrases().forEach(phrase -> phrases.add(JavaSource.literal(phrase))));
        List<String> plain = calls.stream().map(call -> call + ";").toList();
        if (step.call().invokes("exec") && Failure.error(step.recorded()).isEmpty()) {
            return List.of(exec(calls.get(0), step, phrases));
        }
        if (failure.isEmpty()) {
            return plain;
        }
        return List.of(java.member(ASSERTJ, "assertThatThrownBy") + "(" + lambda(plain) + ")"
                + (phrases.isEmpty() ? "" : "\n        " + JavaSource.call(".message().containsSubsequence", phrases))
                + ";");
    }

    private String exec(String call, Step step, List<String> phrases) {
        String ending = "exited with code " + step.exitCode();
        String start = java.member(ASSERTJ, "assertThat") + "(" + call + ".ending())";
        String check;
        if (step.exitCode() == ExitCode.OK) {
            check = ".startsWith(" + JavaSource.literal(ending) + ")";
        } else if (step.failure().isEmpty()) {
            check = ".containsPattern(" + JavaSource.literal("^" + ending + "\\b") + ")";
        } else if (step.failure().get().printed()) {
            phrases.add(0, JavaSource.literal(ending + ":"));
            check = JavaSource.call(".containsSubsequence", phrases).replace("\n", "\n        ");
        } else {
            check = ".isEqualTo(" + JavaSource.literal(ending + " and no output") + ")";
        }
        return start + (start.length() + check.length() > JavaSource.WIDTH ? "\n        " : "") + check + ";";
    }

    private static String lambda(List<String> statements) {
        return statements.size() == 1
                ? "() -> " + statements.get(0).replaceFirst(";\\z", "")
                : "() -> {\n" + String.join("\n", statements).indent(4) + "}";
    }

    /** Empty if there is nothing to call. */
    private String expression(List<Invocation> chain, Step step) {
        String expression = "operator";
        for (Invocation call : chain) {
            if (call.method().equals("healIds") && step.failure().isEmpty()) {
                return healing(step);
            }
            if (!(call.method().equals(Call.LASTING) && isTimed(step))) {
                expression = JavaSource.call(
                        expression + "." + JavaSource.identifier(call.method()),
                        call.arguments().stream()
                                .map(argument -> argument(argument, step))
                                .toList());
            }
        }
        return expression;
    }

    /** Ids are those of the recorded cluster, so it goes by the results of the steps that injected them. */
    private String healing(Step healing) {
        List<String> faults = new ArrayList<>();
        List<Step> earlier = healing.healed().stream()
                .flatMap(id -> injections.getOrDefault(id, List.of()).stream())
                .map(Step::number)
                .filter(number -> number < healing.number())
                .distinct()
                .sorted()
                .map(number -> replay.steps().get(number - 1))
                .toList();
        for (Step step : earlier) {
            List<String> ids = step.injected();
            List<String> healed =
                    ids.stream().filter(healing.healed()::contains).toList();
            if (step.failure().isPresent() || isInBackground(step)) {
                omissions.add("Not replayed: step " + healing.number() + " heals a fault of step " + step.number()
                        + ", which has no result in a test.");
            } else if (healed.equals(ids)) {
                faults.add(result(step));
            } else {
                healed.forEach(id -> faults.add("new " + java.type(Injections.class) + "(" + result(step)
                        + ".each().subList(" + ids.indexOf(id) + ", " + (ids.indexOf(id) + 1) + "))"));
            }
        }
        return faults.isEmpty() ? "" : JavaSource.call("operator.heal", faults);
    }

    private String result(Step step) {
        return results.computeIfAbsent(step.number(), any -> variables.fresh("fault"));
    }

    private String argument(Argument argument, Step step) {
        if (argument.type().equals(String.class.getName())) {
            return text(Piece.of(argument.text(), step.bindings()));
        }
        return argument.type().equals(Path.class.getName()) ? path(argument.text()) : java.value(argument);
    }

    /** Adds the statements that write what is there. */
    private String path(String path) {
        List<String> files = replay.files().keySet().stream()
                .filter(file -> Path.of(file).startsWith(Path.of(path).normalize()))
                .toList();
        String name = String.valueOf(Path.of(path).getFileName());
        boolean isSimple = files.equals(List.of(path))
                && !requireNonNull(replay.files().get(path)).isExecutable()
                && replay.files().keySet().stream()
                                .filter(file -> Path.of(file).endsWith(name))
                                .count()
                        == 1
                && !name.matches("files|saved-\\d+");
        if (isSimple) {
            String variable = variables.fresh("file");
            add("Path " + variable + " = " + write(resolved(name), path) + ";");
            return variable;
        }
        for (String file : files) {
            String folder = java.type(Files.class) + ".createDirectories("
                    + resolved(String.valueOf(Path.of(file).getParent())) + ")";
            add(write(
                            folder + ".resolve("
                                    + JavaSource.literal(
                                            String.valueOf(Path.of(file).getFileName())) + ")",
                            file)
                    + (requireNonNull(replay.files().get(file)).isExecutable()
                            ? ".toFile().setExecutable(true, false);"
                            : ";"));
        }
        return resolved(path);
    }

    private String write(String target, String file) {
        return java.type(Files.class) + ".writeString(" + target + ", " + content(file) + ")";
    }

    private static String resolved(String path) {
        return "folder.resolve(" + JavaSource.literal(path) + ")";
    }

    /** The text of one of the replay's files. */
    String content(String path) {
        return text(Piece.of(requireNonNull(replay.files().get(path)).text()));
    }

    private String text(List<Piece> pieces) {
        List<String> parts = new ArrayList<>();
        for (Piece piece : pieces) {
            if (piece instanceof Piece.Text text) {
                parts.add(JavaSource.literal(text.text()));
            } else if (piece instanceof Piece.Secret secret) {
                parts.add(secret.variable());
            } else {
                parts.add(value(((Piece.Found) piece).lookup()));
            }
        }
        return parts.isEmpty() ? JavaSource.literal("") : String.join(" + ", parts);
    }

    private String value(Lookup lookup) {
        if (lookup instanceof Lookup.Same same) {
            return JavaSource.literal(same.name());
        }
        return lookup instanceof Lookup.Prefix prefix
                ? value(prefix.id()) + ".substring(0, " + prefix.length() + ")"
                : variables.name((Lookup.Variable) lookup);
    }

    private String definition(Lookup.Variable lookup) {
        if (lookup instanceof Lookup.Leader leader) {
            return "operator.awaitLeader(" + java.constant(leader.agent()) + ")";
        } else if (lookup instanceof Lookup.Other other) {
            return Stream.concat(
                            Stream.of(JavaSource.literal(other.role().label())),
                            other.taken().stream().map(this::value))
                    .collect(Collectors.joining(", ", "operator.others(", ").get(" + other.index() + ")"));
        } else if (lookup instanceof Lookup.NodeId id) {
            return "cluster.nomad().stale().nodes().current(" + value(id.node()) + ").orElseThrow().id()";
        }
        Lookup.Allocation allocation = (Lookup.Allocation) lookup;
        return allocations(allocation.job(), allocation.status(), allocation.count()) + ".get(" + allocation.index()
                + ")" + (allocation.isId() ? ".id()" : ".nodeName()");
    }

    private void add(String statement) {
        statements.add(() -> statement);
    }
}
