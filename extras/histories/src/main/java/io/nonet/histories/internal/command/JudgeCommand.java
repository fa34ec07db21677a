package io.nonet.histories.internal.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.test.ReportCommand;
import io.nonet.histories.internal.history.Histories;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Model;
import io.nonet.histories.internal.history.Operation;
import io.nonet.histories.internal.judge.Budget;
import io.nonet.histories.internal.judge.Judge;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Judges;
import io.nonet.histories.internal.judge.Window;
import io.nonet.observe.Outcome;
import io.nonet.reports.model.internal.KnownRuns;
import io.nonet.support.internal.VisibleText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "judge",
        header = "Check a history of operations for consistency violations.",
        description = {
            "Reads a history of operations and checks whether everything in it is possible if the"
                    + " promised consistency holds. If not, it shows the smallest part that is impossible. A"
                    + " history is a file with one JSON object per line (docs/consistency.md), the file or folder of a"
                    + " run, or latest.",
            "Exit codes: 0 consistent, 1 violation, 2 undecided (out of time or memory, or parts could"
                    + " not be checked), 64 not a history."
        },
        footer = {
            "  ./nonet judge history.jsonl",
            "  ./nonet judge --model lock --lock-delay 15s locks.jsonl",
            "  ./nonet judge latest --json | jq .windows"
        })
public final class JudgeCommand extends CliCommand {
    /** The default memory limit. Together with the history and the JVM it is well below 500 MiB. */
    private static final long DEFAULT_MEBIBYTES = 256;

    private static final long MEBIBYTE = 1 << 20;

    /** How many violations to print; {@code --json} has all. */
    private static final int MOST_WINDOWS = 5;

    private static final int MOST_OPERATIONS = 40;

    @Parameters(
            paramLabel = "HISTORY",
            arity = "0..1",
            description = "A file, - for standard input, a run's name under runs/ or its path, or latest. Default:"
                    + " latest.")
    private String history = KnownRuns.LATEST;

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description = "register, lock, set, queue or watch. Default: chosen by the operations.")
    private @Nullable Model model;

    @Option(
            names = "--lock-delay",
            paramLabel = "TIME",
            description = "How long a process may believe that it still holds a lock after another has acquired it."
                    + " Default: 0s.")
    private Duration lockDelay = Duration.ZERO;

    @Option(names = "--at-least-once", description = "A queue may deliver an item more than once, as Nomad may.")
    private boolean atLeastOnce;

    @Option(names = "--time-limit", paramLabel = "TIME", description = "How long the check may take. Default: 60s.")
    private Duration timeLimit = Duration.ofMinutes(1);

    @Option(
            names = "--memory-limit",
            paramLabel = "MIB",
            description =
                    "How many MiB of memory the check may use. Default: 256, or half of the heap if that is less.")
    private @Nullable Long memoryLimit;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean json;

    @Override
    public Integer call() {
        long mebibytes = mebibytes();
        Path path = path();
        History read = Histories.read(path, Optional.ofNullable(model));
        read.problems()
                .forEach(problem -> terminal.say("nonet: " + path + ":" + problem.line() + ": " + problem.words()));
        Judgement judgement =
                judge(read.model()).judge(read, new Budget(System::nanoTime, timeLimit, mebibytes * MEBIBYTE));
        if (json) {
            terminal.print(json(path, read, judgement).toPrettyString());
        } else {
            lines(read, judgement).forEach(terminal::print);
        }
        return switch (judgement.ruling()) {
            case OK -> ExitCode.OK;
            case VIOLATION -> ExitCode.FAILED;
            case UNKNOWN -> ExitCode.INCONCLUSIVE;
        };
    }

    private Judge judge(Model judged) {
        if (!atLeastOnce) {
            return Judges.of(judged, lockDelay);
        }
        if (judged != Model.QUEUE) {
            throw wrong("--at-least-once: expected with a queue history only, found a " + judged.word() + " history");
        }
        return Judges.ofQueueAtLeastOnce();
    }

    private long mebibytes() {
        long heap = Runtime.getRuntime().maxMemory() / MEBIBYTE;
        long asked = memoryLimit == null ? Math.min(DEFAULT_MEBIBYTES, heap / 2) : memoryLimit;
        if (asked < 1 || asked > heap) {
            throw wrong("--memory-limit: expected 1 to " + heap + " (the heap), found " + asked);
        }
        return asked;
    }

    private Path path() {
        if (history.equals("-")) {
            return Path.of("/dev/stdin");
        }
        Path path = context.workingDirectory().resolve(history);
        // A history can be any file or pipe, not only the file of a run.
        return Files.exists(path) ? path : ReportCommand.runFile(context, history);
    }

    static List<String> lines(History history, Judgement judgement) {
        List<String> lines = new ArrayList<>();
        lines.add(HumanText.word(judgement.ruling()) + ": " + judgement.reason());
        judgement.windows().stream().limit(MOST_WINDOWS).forEach(window -> window(lines, window));
        int more = judgement.windows().size() - MOST_WINDOWS;
        if (more > 0) {
            lines.add("and " + more + " more, which --json shows");
        }
        if (judgement.windows().stream()
                .flatMap(window -> window.operations().stream())
                .anyMatch(JudgeCommand::isDefaultRead)) {
            lines.add("note: reads of mode default may return old values, which nonet torture allows");
        }
        lines.add("model: " + history.model().word());
        judgement.figures().forEach((name, value) -> lines.add(name + ": " + value));
        return lines.stream().map(VisibleText::of).toList();
    }

    private static boolean isDefaultRead(Operation one) {
        return one.freshness().filter(seen -> seen.mode().equals("default")).isPresent();
    }

    /** Adds a table of the operations that prove a violation. */
    private static void window(List<String> lines, Window window) {
        lines.add(window.key().map(key -> "key " + key + ": ").orElse("") + window.reason());
        List<Operation> operations = window.operations();
        int left = Math.max(0, operations.size() - MOST_OPERATIONS);
        if (left > 0) {
            lines.add("  after " + left + " earlier operations:");
        }
        Table table = new Table("  LINE", "PROCESS", "OPERATION", "VALUE", "OUTCOME", "START", "END");
        for (Operation one : operations.subList(left, operations.size())) {
            table.row(
                    "  " + one.line(),
                    one.process(),
                    one.function(),
                    value(one),
                    HumanText.word(one.outcome()),
                    Objects.toString(boxed(one.invokedAt()), "-"),
                    one.outcome() == Outcome.INFO ? "-" : Objects.toString(boxed(one.completedAt()), "-"));
        }
        lines.addAll(table.lines());
    }

    /** The value of an operation: of the request, of the answer, or of both if they differ. */
    private static String value(Operation one) {
        boolean differs =
                one.ok() && !one.answered().isNull() && !one.answered().equals(one.asked());
        if (!differs) {
            return one.asked().toString();
        }
        return one.asked().isNull() || one.function().equals("read")
                ? one.answered().toString()
                : one.asked() + " → " + one.answered();
    }

    /**
     * The result as JSON.
     *
     * <pre>{@code
     * {"history": "h.jsonl", "model": "register", "verdict": "ok", "violation" or "unknown", "reason": "…",
     *  "windows": [{"key": "k" or null, "reason": "…",
     *               "operations": [{"line": 3, "process": "0", "f": "write", "asked": 3, "answered": 3, "outcome": "ok",
     *                               "from": 123 or null, "to": 125 or null}]}],
     *  "problems": [{"line": 7, "problem": "…"}], "unjudged": ["k"], "figures": {"operations": 12}}
     * }</pre>
     */
    private static ObjectNode json(Path path, History history, Judgement judgement) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("history", path.toString())
                .put("model", history.model().word())
                .put("verdict", HumanText.word(judgement.ruling()))
                .put("reason", judgement.reason());
        ArrayNode windows = json.putArray("windows");
        judgement.windows().forEach(window -> {
            ObjectNode one =
                    windows.addObject().put("key", window.key().orElse(null)).put("reason", window.reason());
            ArrayNode operations = one.putArray("operations");
            window.operations().forEach(operation -> operation(operations.addObject(), operation));
        });
        ArrayNode problems = json.putArray("problems");
        history.problems()
                .forEach(problem ->
                        problems.addObject().put("line", problem.line()).put("problem", problem.words()));
        history.unjudged().stream().sorted().forEach(json.putArray("unjudged")::add);
        judgement.figures().forEach(json.putObject("figures")::put);
        return json;
    }

    private static void operation(ObjectNode json, Operation one) {
        json.put("line", one.line()).put("process", one.process()).put("f", one.function());
        json.set("asked", one.asked());
        json.set("answered", one.answered());
        json.put("outcome", HumanText.word(one.outcome()));
        json.put("from", boxed(one.invokedAt()));
        json.put("to", boxed(one.completedAt()));
    }

    private static @Nullable Long boxed(OptionalLong time) {
        return time.isPresent() ? time.getAsLong() : null;
    }
}
