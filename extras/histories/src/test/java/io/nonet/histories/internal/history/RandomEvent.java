package io.nonet.histories.internal.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A random event of a register's history, as JSON and as EDN. */
record RandomEvent(int process, String type, String function, String jsonValue, String ednValue, long time) {
    private static final List<String> SPACE = List.of(" ", ", ", "\n", " ; a comment {:\n", "\t", " #_ {:left :out} ");

    /** Random requests and answers of several processes. */
    static List<RandomEvent> some(Random random) {
        List<RandomEvent> events = new ArrayList<>();
        long time = 0;
        for (int i = random.nextInt(20); i >= 0; i--) {
            int process = i * 7 + random.nextInt(5);
            String function = List.of("write", "read", "cas").get(random.nextInt(3));
            String[] value = value(random, 2);
            if (function.equals("cas")) {
                String[] other = value(random, 1);
                value = new String[] {"[" + value[0] + "," + other[0] + "]", "[" + value[1] + " " + other[1] + "]"};
            }
            boolean read = function.equals("read");
            time += random.nextInt(1000);
            events.add(new RandomEvent(
                    process, "invoke", function, read ? "null" : value[0], read ? "nil" : value[1], time));
            if (random.nextInt(4) > 0) {
                String type = List.of("ok", "fail", "info").get(random.nextInt(3));
                events.add(new RandomEvent(process, type, function, value[0], value[1], time));
            }
        }
        return events;
    }

    private static String[] value(Random random, int depth) {
        int number = random.nextInt(1000) - 500;
        return switch (random.nextInt(depth > 0 ? 8 : 6)) {
            case 0 -> new String[] {number + "", number + ""};
            case 1 -> new String[] {number + ".5", number + ".5M"};
            case 2 -> new String[] {"\"a\\\"b " + number + "\"", "\"a\\\"b " + number + "\""};
            case 3 -> new String[] {"\"word\"", ":word"};
            case 4 -> new String[] {"true", "true"};
            case 5 -> new String[] {"9" + "0".repeat(20), "9" + "0".repeat(20) + "N"};
            case 6 -> {
                String[] inner = value(random, depth - 1);
                yield new String[] {"[" + inner[0] + ",1,2]", "(" + inner[1] + " 1 2)"};
            }
            default -> {
                String[] inner = value(random, depth - 1);
                yield new String[] {"{\"k\":" + inner[0] + "}", "{:k " + inner[1] + "}"};
            }
        };
    }

    /** All events as EDN, with random white space and comments. */
    static String edn(List<RandomEvent> events, Random random) {
        boolean vector = random.nextBoolean();
        StringBuilder text = new StringBuilder(vector ? "[" : "");
        for (RandomEvent event : events) {
            text.append("{:process %d%s:type :%s%s:index 5, :f :%s%s:value %s%s:time %d}"
                    .formatted(
                            event.process,
                            space(random),
                            event.type,
                            space(random),
                            event.function,
                            space(random),
                            event.ednValue,
                            space(random),
                            event.time));
            text.append(space(random));
            if (random.nextInt(5) == 0) {
                text.append("{:process :nemesis, :type :info, :f :start, :value nil}")
                        .append(space(random));
            }
        }
        return text.append(vector ? "]" : "").append("\n").toString();
    }

    private static String space(Random random) {
        return SPACE.get(random.nextInt(SPACE.size()));
    }

    /** The event as a line of JSON. */
    String json() {
        return "{\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s,\"time\":%d}"
                .formatted(process, type, function, jsonValue, time);
    }
}
