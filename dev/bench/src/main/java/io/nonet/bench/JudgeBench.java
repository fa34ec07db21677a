package io.nonet.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.histories.internal.history.Histories;
import io.nonet.histories.internal.history.History;
import io.nonet.histories.internal.history.Model;
import io.nonet.histories.internal.judge.Budget;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Judges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures how long it takes to read and judge a history; prints JSON.
 *
 * <p>Arguments: the file, the case, and the time limit in seconds. Without a limit it only writes the file. So this takes place in another
 * process, and does not count.
 */
final class JudgeBench {
    private static final long MEMORY = 256L << 20;

    private JudgeBench() {}

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        if (arguments.length == 2) {
            List<String> lines = new ArrayList<>();
            write(arguments[1], lines::add);
            Files.write(file, lines);
            return;
        }
        Duration limit = Duration.ofSeconds(Long.parseLong(arguments[2]));
        long start = System.nanoTime();
        History history = Histories.read(file, Optional.empty());
        long read = System.nanoTime();
        Judgement judgement =
                Judges.of(history.model(), Duration.ZERO).judge(history, new Budget(System::nanoTime, limit, MEMORY));
        long judged = System.nanoTime();
        System.out.println(new ObjectMapper()
                .createObjectNode()
                .put("case", arguments[1])
                .put("operations", history.operations().size())
                .put("verdict", judgement.ruling().name())
                .put("reason", judgement.reason())
                .put("read, ms", (read - start) / 1_000_000)
                .put("judged, ms", (judged - read) / 1_000_000)
                .put("both, ms", (judged - start) / 1_000_000)
                .put("processor time in all, ms", ProcessCost.processorMillis())
                .put("peak resident memory, MiB", ProcessCost.peakMemory()));
    }

    private static void write(String name, Consumer<String> lines) {
        // In "300000 lock" the number is that of the operations; such histories are like those of nonet torture.
        String[] parts = Character.isDigit(name.charAt(0)) ? name.split(" ", 2) : new String[] {"10000", name};
        int operations = Integer.parseInt(parts[0]);
        switch (parts[1]) {
            case "one key", "register, one key", "one key, a stale read near the end" ->
                registers(operations, 1, 5, 0, lines);
            case "one key, 1 in 20 without an answer" -> registers(operations, 1, 5, 20, lines);
            case "one key, 1 in 20 without an answer, a stale read near the end" ->
                registers(operations, 1, 1000, 20, lines);
            case "hard" -> hard(lines);
            case "register, 100 keys" -> registers(operations, 100, 5, 0, lines);
            case "register, 2 keys, each value once" -> registers(operations, 2, 0, 0, lines);
            case "register, 2 keys, each value once, 1 in 100 without an answer" ->
                registers(operations, 2, 0, 100, lines);
            default -> {
                Model model = Model.valueOf(parts[1].toUpperCase(Locale.ROOT));
                new HistoryGenerator(model, operations, model == Model.LOCK ? 6 : 1, 0, 0).write(lines);
            }
        }
        if (name.endsWith("a stale read near the end")) {
            staleRead(lines);
        }
    }

    private static void registers(int operations, int keys, int values, int unanswered, Consumer<String> lines) {
        new HistoryGenerator(Model.REGISTER, operations, keys, values, unanswered).write(lines);
    }

    /** Adds operations that end with a stale read: it returns a value after another one has replaced it. */
    private static void staleRead(Consumer<String> lines) {
        for (String step : new String[] {"write 77", "read 77", "write 78", "read 77"}) {
            String[] parts = step.split(" ", 2);
            Stream.of("invoke", "ok")
                    .forEach(type -> lines.accept(
                            "{\"process\":\"last\",\"type\":\"%s\",\"f\":\"%s\",\"key\":\"k0\",\"value\":%s,\"time\":%d}"
                                    .formatted(type, parts[0], parts[1], Integer.MAX_VALUE)));
        }
    }

    /** Writes many compare-and-sets without answers, which can be combined in many orders, then a read that none of them explains. */
    private static void hard(Consumer<String> lines) {
        lines.accept("{\"initial\":0}");
        int process = 0;
        for (int from = 0; from < 24; from++) {
            for (int to = 0; to < 24; to++) {
                if (from != to) {
                    lines.accept("{\"process\":%d,\"type\":\"invoke\",\"f\":\"cas\",\"value\":[%d,%d]}"
                            .formatted(process++, from, to));
                }
            }
        }
        lines.accept("{\"process\":%d,\"type\":\"invoke\",\"f\":\"cas\",\"value\":[5,1000]}".formatted(process));
        for (int read : new int[] {7, 1000, 3}) {
            Stream.of("invoke", "ok")
                    .forEach(type -> lines.accept("{\"process\":\"reader\",\"type\":\"%s\",\"f\":\"read\",\"value\":%d}"
                            .formatted(type, read)));
        }
    }
}
