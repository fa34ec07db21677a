package io.nonet.jobs.internal.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.nonet.client.ApiException;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Allocations.Output;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.ExecResult;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.junit.Story;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reaches into the tasks of a job: their logs, their files, and commands inside them. */
record JobTasks(SubmittedJob job) {
    private static final String END_OF_INPUT = "{\"stdin\":{\"close\":true}}";

    /** Returns the logs of the current version, oldest first, and of all tasks if none is named. */
    String logs(Optional<String> task) {
        new JobWaits(job).requireAllocations();
        JobVersion version = JobVersion.current(job.cluster(), job.spec());
        task.ifPresent(
                name -> requireTask(name, version.model().tasks().stream().map(TaskBlock::name)));
        return job.allocations().stream()
                .filter(version::has)
                .filter(one -> !Set.of("lost", "unknown").contains(one.clientStatus()))
                .sorted(Comparator.comparingLong(Allocation::createIndex).thenComparing(Allocation::name))
                .flatMap(one -> one.taskStates().keySet().stream()
                        .sorted()
                        .filter(name -> task.orElse(name).equals(name))
                        .map(name -> logsIfKept(one, name)))
                .collect(Collectors.joining());
    }

    String logs(Allocation allocation, String task) {
        Allocation now = job.nomad().allocations().read(allocation.id()).orElse(allocation);
        if (!now.taskStates().isEmpty()) {
            requireTask(task, now.taskStates().keySet().stream());
        }
        return logsAsSeen(now, task);
    }

    /** A client that is short of disk removes the allocations that have ended. */
    private String logsIfKept(Allocation allocation, String task) {
        try {
            return logsAsSeen(allocation, task);
        } catch (ApiException e) {
            if (allocation.isEnded() && e.status() == 404) {
                return "";
            }
            throw e;
        }
    }

    private String logsAsSeen(Allocation allocation, String task) {
        TaskState state = allocation.taskStates().get(task);
        // Nomad refuses to read the log of a task that has never started.
        if (state == null || state.startedAt() == null) {
            return "";
        }
        return Stream.of(Output.values())
                .map(output -> job.nomad().allocations().logs(allocation.id(), task, output))
                .map(text -> text.isEmpty() || text.endsWith("\n") ? text : text + "\n")
                .collect(Collectors.joining());
    }

    private void requireTask(String task, Stream<String> known) {
        List<String> names = known.distinct().sorted().toList();
        if (!names.contains(task)) {
            throw new IllegalArgumentException(
                    "Job " + job.id() + " has no task " + task + " there; expected one of " + String.join(", ", names));
        }
    }

    String file(Allocation allocation, String path) {
        return new String(job.nomad().allocations().file(allocation.id(), inAllocation(allocation, path)), UTF_8);
    }

    List<String> files(Allocation allocation, String folder) {
        return job.nomad().allocations().files(allocation.id(), inAllocation(allocation, folder));
    }

    /** Job files name a task's own files from its folder. */
    private String inAllocation(Allocation allocation, String path) {
        return path.matches("(?s)/?local(/.*)?") && !allocation.taskStates().containsKey("local")
                ? mainTask(allocation, "begin the path with the task's name") + "/" + path
                : path;
    }

    /** @param remedy for a group with several */
    String mainTask(Allocation allocation, String remedy) {
        List<String> main = JobVersion.current(job.cluster(), job.spec()).model().groups().stream()
                .filter(group -> group.name().equals(allocation.taskGroup()))
                .flatMap(group -> group.tasks().stream())
                .filter(TaskBlock::isMain)
                .map(TaskBlock::name)
                .toList();
        if (main.size() != 1) {
            throw new IllegalStateException("Group " + allocation.taskGroup() + " of job " + job.id()
                    + " has the tasks " + String.join(", ", main) + "; " + remedy);
        }
        return main.get(0);
    }

    /** An allocation of a job that has only one group, so that nobody looks into the wrong one. */
    Allocation anyAllocation(boolean orCompleted) {
        if (job.model().groups().size() > 1) {
            throw new IllegalStateException("Job " + job.id() + " has several groups; pass one of running()");
        }
        return new JobWaits(job).anyAllocation(orCompleted, JobWaits.GET_HEALTHY);
    }

    ExecResult exec(Allocation allocation, String task, Duration limit, List<String> command) {
        if (command.isEmpty()) {
            throw new IllegalArgumentException("Expected a command to run in task " + task + ", found none");
        }
        ArrayNode words = Json.object().arrayNode();
        if (needsShell(allocation, task)) {
            List.of("/bin/sh", "-c", "exec \"$@\"", "sh").forEach(words::add);
        }
        command.forEach(words::add);
        // Without the arguments, which may have a secret.
        new Story(job.cluster().timeline())
                .step(
                        "on " + allocation.nodeName() + ": " + command.get(0) + " in task " + task + " of "
                                + allocation.name(),
                        () -> {});
        List<String> frames = job.nomad()
                .withCallTimeout(limit)
                .api()
                .get("/v1/client/allocation/{allocation}/exec", allocation.id())
                .query("task", task)
                .query("tty", "false")
                .query("command", words.toString())
                .webSocket(END_OF_INPUT);
        return result(frames)
                .orElseThrow(() -> new IllegalStateException(
                        "Nomad has not told how " + command.get(0) + " has ended in task " + task));
    }

    /**
     * If the program is missing in a task of the driver {@code exec} or {@code java}, Nomad 1.6.3 never answers, and cannot stop that task any
     * more. A shell ends with 127 instead.
     */
    private boolean needsShell(Allocation allocation, String task) {
        boolean isInChroot = JobVersion.current(job.cluster(), job.spec()).model().groups().stream()
                .filter(group -> group.name().equals(allocation.taskGroup()))
                .flatMap(group -> group.tasks().stream())
                .anyMatch(found ->
                        found.name().equals(task) && Set.of("exec", "java").contains(found.driver()));
        return isInChroot
                && job.nomad()
                        .api()
                        .get("/v1/client/fs/stat/{allocation}", allocation.id())
                        .query("path", task + "/bin/sh")
                        .find(JsonNode.class)
                        .isPresent();
    }

    /** A frame may end within a character. */
    static Optional<ExecResult> result(List<String> frames) {
        ByteArrayOutputStream stdout = new ByteArrayOutputStream();
        ByteArrayOutputStream stderr = new ByteArrayOutputStream();
        Optional<Integer> exitCode = Optional.empty();
        for (String text : frames) {
            JsonNode frame = parse(text);
            stdout.writeBytes(
                    Base64.getDecoder().decode(frame.at("/stdout/data").asText()));
            stderr.writeBytes(
                    Base64.getDecoder().decode(frame.at("/stderr/data").asText()));
            if (frame.path("exited").asBoolean()) {
                exitCode = Optional.of(frame.at("/result/exit_code").asInt());
            }
        }
        return exitCode.map(code -> new ExecResult(code, stdout.toString(UTF_8), stderr.toString(UTF_8)));
    }

    private static JsonNode parse(String frame) {
        try {
            return requireNonNull(Json.parse(frame, JsonNode.class));
        } catch (JsonProcessingException quotesTheOutput) {
            throw new IllegalStateException("Expected JSON from Nomad's exec, found something else");
        }
    }
}
