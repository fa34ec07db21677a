package io.nonet.scenarios.witness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One process of a task, by its own record. All times are milliseconds of the host's clock, which the containers share.
 *
 * @param last of its last line, which it writes every 50 ms
 * @param events the times of its lines, by their words
 */
record Life(
        String allocation,
        String node,
        String index,
        String release,
        long start,
        long last,
        Map<String, List<Long>> events) {
    /** On a busy host a process lives for so long before its first line, and after its last. */
    private static final long UNRECORDED = 500;

    static List<Life> read(String log) {
        Map<String, List<String[]>> byProcess = new LinkedHashMap<>();
        log.lines()
                .map(line -> line.split(" ", -1))
                .forEach(words -> byProcess
                        .computeIfAbsent(words[1], any -> new ArrayList<>())
                        .add(words));
        return byProcess.values().stream().map(Life::of).toList();
    }

    private static Life of(List<String[]> lines) {
        Map<String, List<Long>> events = new LinkedHashMap<>();
        lines.forEach(words ->
                events.computeIfAbsent(words[2], any -> new ArrayList<>()).add(Long.valueOf(words[0])));
        String[] first = lines.get(0);
        return new Life(
                first[1].replaceFirst("/.*", ""),
                first[3],
                first[4],
                first[5],
                Long.parseLong(first[0]),
                Long.parseLong(lines.get(lines.size() - 1)[0]),
                events);
    }

    boolean surelyRuns(long time) {
        return start <= time && time <= last;
    }

    boolean mayRun(long time) {
        boolean hasSaidItsEnd = did("finished", last) || did("crashed", last) || did("stopped", last);
        return start - UNRECORDED <= time && time <= last + (hasSaidItsEnd ? UNRECORDED / 10 : UNRECORDED);
    }

    boolean did(String event, long until) {
        return times(event, 0, until) > 0;
    }

    long times(String event, long from, long until) {
        return events.getOrDefault(event, List.of()).stream()
                .filter(time -> from <= time && time <= until)
                .count();
    }

    boolean isSick(long time) {
        return did("hang", time) || did("fail", time);
    }

    String described(long origin) {
        StringBuilder words = new StringBuilder(
                "[" + index + "] " + allocation.substring(0, 8) + " of release " + release + " on " + node + ":");
        events.forEach((event, times) ->
                words.append(" " + event + " " + (times.get(event.equals("alive") ? times.size() - 1 : 0) - origin)));
        return words.toString();
    }
}
