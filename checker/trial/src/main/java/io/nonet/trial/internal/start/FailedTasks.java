package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ResourcesBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.advice.StartAdvice;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.start.StartCause.Certainty;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Explains a failed start by the tasks that have ended by themselves, or that Nomad could not run. */
final class FailedTasks {
    private static final Pattern FAILED_CALL = Pattern.compile(
            "(?i)connect|\\bECONN|dial |resolve|lookup|\\bENOTFOUND|EAI_AGAIN|unreachable"
                    + "|host ?name|host not found|unknown ?host|name resolution|not known|timed? ?out|not ready|unavailable|starting up|wait");

    /** As runc words it when the limit is too low even for itself. */
    private static final Pattern KILLED_AT_ONCE = Pattern.compile("OOM-killed|memory limit too low");

    private FailedTasks() {}

    static List<StartCause> causes(StartRecord start) {
        Map<String, List<TaskEvent>> byTask = start.events().failedStarts().stream()
                .collect(Collectors.groupingBy(TaskEvent::task, LinkedHashMap::new, Collectors.toList()));
        List<StartCause> causes = new ArrayList<>();
        byTask.forEach((task, failures) -> {
            TaskEvent last = failures.getLast();
            long times =
                    failures.stream().filter(failure -> isSame(failure, last)).count();
            if (!last.isOf(start.allocation())) {
                return;
            }
            if (!hasRecovered(start, last)) {
                causes.add(cause(start, last).repeated((int) times));
            } else if (times > 1 && start.runs(task)) {
                causes.add(cause(start, last).repeated((int) times).whileRetrying());
            }
        });
        return causes;
    }

    private static boolean hasRecovered(StartRecord start, TaskEvent failure) {
        return start.events()
                .of(EventType.STARTED)
                .anyMatch(next ->
                        next.task().equals(failure.task()) && next.time().isAfter(failure.time()));
    }

    private static boolean isSame(TaskEvent failure, TaskEvent other) {
        return failure.event().type().equals(other.event().type())
                && exitCode(failure).equals(exitCode(other));
    }

    private static String exitCode(TaskEvent end) {
        return end.event().details().getOrDefault("exit_code", "");
    }

    private static StartCause cause(StartRecord start, TaskEvent failure) {
        Optional<TaskBlock> task = start.group().task(failure.task());
        if (task.isPresent()
                && (failure.is(EventType.OUT_OF_MEMORY)
                        || failure.is(EventType.EXIT_BY_SIGKILL)
                        || KILLED_AT_ONCE.matcher(failure.message()).find())) {
            return outOfMemory(start, task.get(), failure);
        }
        Origin origin =
                task.map(own -> blockOf(own, failure)).orElse(start.group().origin());
        StartCause cause = failure.is(EventType.EXIT) ? exit(start, failure, origin) : notRun(failure, origin);
        String errors = failure.message() + "\n"
                + String.join("\n", start.log(failure.task()).errors());
        return task.flatMap(own -> KnownErrors.remedy(start.group(), own, errors))
                .map(cause::withRemedy)
                .orElse(cause);
    }

    private static StartCause outOfMemory(StartRecord start, TaskBlock task, TaskEvent failure) {
        int megabytes = task.resources().megabytes().orElse(ResourcesBlock.DEFAULT_MEGABYTES);
        // Only Docker tells who has sent the signal, and not each time.
        String text = failure.is(EventType.EXIT) && !failure.is(EventType.OUT_OF_MEMORY)
                ? "Task %s was killed (exit code 137), most likely for lack of memory: it has %d MB."
                : "Task %s ran out of memory (OOM Killed): it has %d MB.";
        Origin origin = task.resources().origin();
        return new StartCause(
                        FindingType.OUT_OF_MEMORY,
                        Certainty.PERMANENT_FAILURE,
                        task.name(),
                        origin,
                        text.formatted(task.name(), megabytes))
                .withChange(StartAdvice.memory(
                        start.group(), task, Math.max(2 * megabytes, ResourcesBlock.DEFAULT_MEGABYTES)));
    }

    private static StartCause exit(StartRecord start, TaskEvent end, Origin origin) {
        TaskLog log = start.log(end.task());
        String code = exitCode(end);
        String meaning = switch (code) {
            case "0" -> ", but a service must keep running";
            case "126" -> " (a command cannot be executed)";
            case "127" -> " (a command or library was not found)";
            case "132" -> " (SIGILL, an instruction that the processor lacks)";
            case "134" -> " (SIGABRT)";
            case "139" -> " (SIGSEGV, a segmentation fault)";
            default -> "";
        };
        Certainty certainty = Certainty.FAILURE;
        if (code.matches("126|132")) {
            certainty = Certainty.PERMANENT_FAILURE;
        } else if (log.errors().isEmpty() || log.errors().stream().anyMatch(FAILED_CALL.asPredicate())) {
            certainty = code.equals("0") ? Certainty.FAILURE : Certainty.FAILED_CALL;
        }
        String hook = start.group().task(end.task()).map(TaskBlock::hook).orElse("");
        String text = (hook.isEmpty() ? "Task " : "The " + hook + " task ") + end.task() + " ended with exit code "
                + code + meaning + ". " + log.summary();
        StartCause cause = new StartCause(FindingType.TASK_ENDED, certainty, end.task(), origin, text);
        if (!code.equals("0")) {
            return cause;
        }
        return cause.withRemedy("Run its program in the foreground, not as a daemon. If it is meant to end, "
                + (start.group().block().tasks().size() == 1
                        ? "give the job type = \"batch\"."
                        : "give it a lifecycle with sidecar = false."));
    }

    private static StartCause notRun(TaskEvent failure, Origin origin) {
        if (failure.is(EventType.NO_VAULT_TOKEN)) {
            String text = "Task " + failure.task() + " got no token from Vault: "
                    + StartCause.quote(EventType.vaultReason(failure.event()));
            return new StartCause(FindingType.VAULT_LOGIN, Certainty.FAILURE, failure.task(), origin, text);
        }
        String message = failure.message()
                .replaceFirst("(?s).*unable to start container process: |.*rpc error: code = Unknown desc = ", "");
        Certainty certainty = FAILED_CALL.matcher(message).find() ? Certainty.FAILED_CALL : Certainty.FAILURE;
        // A driver that misses a deadline tells about the host.
        if (failure.is(EventType.DRIVER_FAILURE) && message.matches("(?is).*(timeout|timed out|deadline exceeded).*")) {
            certainty = Certainty.WAITING;
        }
        String text = "Nomad cannot run task " + failure.task() + ": " + StartCause.quote(message);
        return new StartCause(FindingType.TASK_ENDED, certainty, failure.task(), origin, text);
    }

    private static Origin blockOf(TaskBlock task, TaskEvent failure) {
        Map<String, Origin> blocks = new LinkedHashMap<>();
        if (failure.is(EventType.BY_TEMPLATE)) {
            task.templates().forEach(template -> blocks.put(template.destination(), template.origin()));
        } else if (failure.is(EventType.FAILED_DOWNLOAD) && task.artifacts().size() == 1) {
            return task.artifacts().get(0).origin();
        }
        return blocks.entrySet().stream()
                .filter(block -> blocks.size() == 1 || failure.message().contains(block.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(task.origin());
    }
}
