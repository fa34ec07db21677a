package io.nonet.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The values that several runs measured, by name; each name includes the unit. */
final class Figures {
    private final Map<String, List<Long>> figures = new LinkedHashMap<>();

    void add(String name, long value) {
        figures.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }

    Map<String, Long> last() {
        Map<String, Long> last = new LinkedHashMap<>();
        figures.forEach((name, values) -> last.put(name, values.getLast()));
        return last;
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        figures.forEach((name, values) -> {
            ObjectNode figure =
                    json.putObject(name).put("median", median(values)).put("worst", worst(values));
            values.forEach(figure.putArray("runs")::add);
        });
        return json;
    }

    /** The middle value; for an even number of values, the mean of the two in the middle. 0 without values. */
    static double median(List<Long> values) {
        List<Long> sorted = values.stream().sorted().toList();
        int size = sorted.size();
        return size == 0 ? 0 : (sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2.0;
    }

    static long worst(List<Long> values) {
        return values.stream().mapToLong(Long::longValue).max().orElse(0);
    }
}
