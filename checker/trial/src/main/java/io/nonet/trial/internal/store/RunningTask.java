package io.nonet.trial.internal.store;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.health.TaskProcesses;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A running task of an allocation, as its program sees it. It holds secrets, so {@link #toString} shows only its name. */
public final class RunningTask {
    private final String name;
    private final List<Program> programs;
    private final Map<String, String> variables;
    private final List<String> arguments;
    private final Function<String, List<String>> files;

    /**
     * A process of a task.
     *
     * @param name as the kernel knows it
     * @param arguments with its own name first, or the title that it has put there
     * @param ports the TCP ports that it listens on, in its own network namespace. A socket that it shares with its parent counts only
     *     for the parent, and one on the loopback address not at all if another process has that port on the outside.
     */
    record Program(String name, List<String> arguments, Set<Integer> ports) {
        Program {
            arguments = List.copyOf(arguments);
            ports = Set.copyOf(ports);
        }

        boolean isAnyOf(String... names) {
            String first = arguments.isEmpty() ? "" : arguments.get(0).replaceFirst("(?s)\\s.*", "");
            return Stream.of(names).anyMatch(one -> one.equals(name) || one.equals(first) || first.endsWith("/" + one));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** @param files the texts of the files at a path; see {@link #files} */
    RunningTask(
            String name,
            List<Program> programs,
            Map<String, String> variables,
            List<String> arguments,
            Function<String, List<String>> files) {
        this.name = name;
        this.programs = List.copyOf(programs);
        this.variables = Map.copyOf(variables);
        this.arguments = List.copyOf(arguments);
        this.files = files;
    }

    /**
     * The tasks of an allocation that have a live process, read on its client. Their files are read later, if they are needed.
     *
     * @throws MachineException if the client is off, or cannot tell
     */
    public static List<RunningTask> of(Machines machines, GroupBlock group, Allocation allocation) {
        Machine client = machines.of(allocation.nodeName());
        return of(group.tasks(), allocation.id(), arguments -> TaskProcesses.ask(client, arguments));
    }

    /** @param script runs {@code tasks.pl} with these arguments */
    static List<RunningTask> of(List<TaskBlock> blocks, String allocation, Function<List<String>, JsonNode> script) {
        List<RunningTask> tasks = new ArrayList<>();
        for (JsonNode found : script.apply(List.of("tasks", allocation))) {
            blocks.stream()
                    .filter(block -> block.name().equals(found.path("name").asText()))
                    .forEach(block -> tasks.add(read(block, found, script)));
        }
        return tasks;
    }

    private static RunningTask read(TaskBlock block, JsonNode found, Function<List<String>, JsonNode> script) {
        String process = found.path("process").asText();
        String folder = found.path("folder").asText();
        Function<String, List<String>> files = path -> texts(script.apply(List.of("files", process, folder, path)));
        Map<String, String> variables = new HashMap<>();
        List<Program> programs = new ArrayList<>();
        addMissing(found.path("variables"), variables);
        for (JsonNode program : found.path("processes")) {
            Set<Integer> ports =
                    valuesOf(program.path("ports")).map(JsonNode::asInt).collect(Collectors.toSet());
            programs.add(new Program(program.path("name").asText(), texts(program.path("arguments")), ports));
            addMissing(program.path("variables"), variables);
        }
        List<String> arguments = new ArrayList<>(texts(found.path("arguments")));
        programs.forEach(program -> arguments.addAll(program.arguments()));
        // Redis overwrites its arguments and variables with its title, and only Docker keeps a copy.
        if (!variables.containsKey("NOMAD_ALLOC_ID")) {
            Map<String, String> rendered = new HashMap<>();
            block.templates().stream()
                    .filter(TemplateBlock::isEnvironment)
                    .flatMap(template ->
                            files.apply(TaskVariables.interpolated(template.destination(), variables)).stream())
                    .forEach(text -> rendered.putAll(TaskVariables.variables(text)));
            rendered.forEach(variables::putIfAbsent);
            block.environment()
                    .get()
                    .forEach((key, value) -> variables.putIfAbsent(key, TaskVariables.interpolated(value, variables)));
        }
        if (!found.has("arguments")) {
            block.texts().get().forEach(text -> arguments.add(TaskVariables.interpolated(text, variables)));
        }
        return new RunningTask(block.name(), programs, variables, arguments, files);
    }

    private static void addMissing(JsonNode assignments, Map<String, String> variables) {
        for (String assignment : texts(assignments)) {
            int equals = assignment.indexOf('=');
            if (equals > 0) {
                variables.putIfAbsent(assignment.substring(0, equals), assignment.substring(equals + 1));
            }
        }
    }

    private static List<String> texts(JsonNode list) {
        return valuesOf(list).map(JsonNode::asText).toList();
    }

    public String name() {
        return name;
    }

    /** The TCP ports that its programs listen on, as they see them: before any mapping by Docker or Nomad. */
    public Set<Integer> ports() {
        return programs.stream().flatMap(program -> program.ports().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * This task with only the programs that listen on one of these ports, so that a proxy does not pass for the server beside it. The
     * arguments, variables and files stay whole, since logins come from them.
     */
    public RunningTask behind(Set<Integer> ports) {
        List<Program> listening = programs.stream()
                .filter(program -> !Collections.disjoint(program.ports(), ports))
                .toList();
        return new RunningTask(name, listening, variables, arguments, files);
    }

    List<Program> programs() {
        return programs;
    }

    /** Whether one of its processes has one of these names. */
    boolean runs(String... names) {
        return programs.stream().anyMatch(program -> program.isAnyOf(names));
    }

    /** The words that it was started with, and those of its processes, in one row. Without Docker, also its texts in the job. */
    List<String> arguments() {
        return arguments;
    }

    /** The port that Nomad has told it to listen on for a label. */
    public Optional<String> port(String label) {
        return variable("NOMAD_PORT_" + label).or(() -> variable("NOMAD_PORT_" + label.replace('-', '_')));
    }

    /** The value of a variable, unless it is empty. */
    Optional<String> variable(String variable) {
        return Optional.ofNullable(variables.get(variable)).filter(value -> !value.isEmpty());
    }

    /** The first of these variables that has a value, or whose {@code NAME_FILE} or {@code FILE__NAME} names a file with one. */
    Optional<String> setting(String... names) {
        for (String one : names) {
            Optional<String> value = variable(one)
                    .or(() -> variable(one + "_FILE")
                            .or(() -> variable("FILE__" + one))
                            .flatMap(this::value));
            if (value.isPresent()) {
                return value;
            }
        }
        return Optional.empty();
    }

    /** The text of a file without the line breaks at its end, unless that is empty. */
    Optional<String> value(String path) {
        return files(path).stream()
                .findFirst()
                .map(text -> text.replaceFirst("\n+\\z", ""))
                .filter(text -> !text.isEmpty());
    }

    /**
     * The text of a file; none if it is missing. For a path that ends in a slash, those of the files {@code *.conf} in that folder.
     *
     * @throws MachineException if the client is off, or the task has ended
     */
    List<String> files(String path) {
        return files.apply(path);
    }

    @Override
    public String toString() {
        return "task " + name;
    }
}
