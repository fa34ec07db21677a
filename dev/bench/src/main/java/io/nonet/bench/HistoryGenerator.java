package io.nonet.bench;

import io.nonet.histories.internal.history.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Generates correct histories, as lines of JSON. Several clients start operations at random times, and each operation takes effect at a
 * random time before its answer.
 *
 * @param keys the number of registers or locks; sets and queues always start with one, as in {@code nonet torture}
 * @param values the number of different values of a register; 0 to write each value only once
 * @param unanswered one in so many operations gets no answer; 0 if all get one
 */
record HistoryGenerator(Model model, int operations, int keys, int values, int unanswered) {
    private static final int CLIENTS = 10;
    private static final long SEED = 1;
    /** The number of elements after which a new set is started, as in {@code SetClient}. */
    private static final int SET_SIZE = 250;

    /** The state of the simulated system. */
    private static final class Run {
        private final Random random = new Random(SEED);
        /** By key: the value of a register, the client that holds a lock or -1, or the elements of a set. */
        private final List<String> state = new ArrayList<>();

        private final Deque<String> queued = new ArrayDeque<>();
        /** The last number that was used as a new value. */
        private int lastNumber;
        /** The index of the last write, which watches wait for. */
        private int index = 1;
    }

    /** A client with its current operation. */
    private static final class Client {
        private final int number;
        private int key;
        private String function = "";
        private String argument = "null";
        private String result = "null";
        /** {@code invoke} until the operation takes effect, then the type of its answer; empty without an operation. */
        private String type = "";
        /** The lock that it holds, or -1; for a watch, the last index that it has seen. */
        private int seen;

        Client(int number, Model model) {
            this.number = number;
            this.seen = model == Model.LOCK ? -1 : 0;
        }
    }

    /** Generates all lines, in order. */
    void write(Consumer<String> lines) {
        Run run = new Run();
        run.state.addAll(Collections.nCopies(keys, model == Model.SET ? "" : model == Model.LOCK ? "-1" : "0"));
        if (model == Model.REGISTER || model == Model.WATCH) {
            lines.accept("{\"initial\":0}");
        }
        List<Client> all =
                IntStream.range(0, CLIENTS).mapToObj(i -> new Client(i, model)).toList();
        int started = 0;
        int time = 0;
        while (started < operations || all.stream().anyMatch(client -> !client.type.isEmpty())) {
            Client client = all.get(run.random.nextInt(CLIENTS));
            if (client.type.isEmpty() && started < operations) {
                // The last operations empty the queue, and read all sets and watched values.
                boolean isLast = operations - started <= run.queued.size() + run.state.size() + 20 * CLIENTS;
                start(client, run, isLast);
                started++;
                client.type = "invoke";
                lines.accept(line(client, client.type, client.argument, time++));
            } else if (client.type.equals("invoke")) {
                client.type = takeEffect(client, run) ? "ok" : "fail";
            } else if (!client.type.isEmpty()) {
                boolean lost = unanswered > 0 && run.random.nextInt(unanswered) == 0;
                lines.accept(line(client, lost ? "info" : client.type, client.result, time++));
                client.type = "";
            }
        }
    }

    private void start(Client client, Run run, boolean isLast) {
        client.key = run.random.nextInt(keys);
        switch (model) {
            case REGISTER -> {
                String next = Integer.toString(values == 0 ? ++run.lastNumber : run.random.nextInt(values));
                switch (run.random.nextInt(4)) {
                    case 0 -> start(client, "cas", "[" + run.state.get(client.key) + "," + next + "]");
                    case 1 -> start(client, "write", next);
                    default -> start(client, "read", "null");
                }
            }
            case LOCK -> {
                client.key = client.seen >= 0 ? client.seen : client.key;
                start(client, client.seen >= 0 ? "release" : "acquire", "null");
            }
            case SET -> {
                boolean reads = isLast || run.random.nextInt(8) == 0;
                client.key = isLast ? run.lastNumber++ % run.state.size() : run.state.size() - 1;
                start(client, reads ? "read" : "add", reads ? "null" : Integer.toString(++run.lastNumber));
            }
            case QUEUE -> {
                boolean takes = isLast || run.random.nextBoolean();
                start(client, takes ? "dequeue" : "enqueue", takes ? "null" : "\"unit-" + ++run.lastNumber + "\"");
            }
            case WATCH -> {
                boolean writes = !isLast && client.number % 3 == 0;
                start(client, writes ? "write" : "watch", Integer.toString(writes ? ++run.lastNumber : client.seen));
            }
        }
        client.result = client.argument;
    }

    private static void start(Client client, String function, String argument) {
        client.function = function;
        client.argument = argument;
    }

    /** Carries out a client's operation; returns false if it is refused. */
    private boolean takeEffect(Client client, Run run) {
        String found = run.state.get(client.key);
        switch (client.function) {
            case "read" -> client.result = model == Model.SET ? "[" + found + "]" : found;
            case "write" -> {
                run.state.set(client.key, client.argument);
                run.index++;
            }
            case "cas" -> {
                String[] pair = client.argument
                        .substring(1, client.argument.length() - 1)
                        .split(",", 2);
                if (!found.equals(pair[0])) {
                    return false;
                }
                run.state.set(client.key, pair[1]);
            }
            case "acquire" -> {
                if (!found.equals("-1")) {
                    return false;
                }
                run.state.set(client.key, Integer.toString(client.number));
                client.seen = client.key;
                client.result = Integer.toString(++run.lastNumber);
            }
            case "release" -> {
                run.state.set(client.key, "-1");
                client.seen = -1;
            }
            case "add" -> {
                run.state.set(client.key, found.isEmpty() ? client.argument : found + "," + client.argument);
                if (Integer.parseInt(client.argument) % SET_SIZE == 0) {
                    run.state.add("");
                }
            }
            case "enqueue" -> run.queued.add(client.argument);
            case "dequeue" -> {
                String unit = run.queued.poll();
                client.result = unit == null ? "null" : unit;
            }
            default -> {
                client.result = "[" + run.index + "," + found + "]";
                client.seen = run.index;
            }
        }
        return true;
    }

    private static String line(Client client, String type, String value, int time) {
        return "{\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"key\":\"k%d\",\"value\":%s,\"time\":%d}"
                .formatted(client.number, type, client.function, client.key, value, time);
    }
}
