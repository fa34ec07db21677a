package io.nonet.reports.internal.html;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The graph of the calls between the services of the tested jobs, laid out for SVG. Each caller stands to the left of what it calls. */
public record DependencyGraph(List<Box> boxes, List<Arrow> arrows) {
    public static final int WIDTH = 170;
    public static final int HEIGHT = 32;

    private static final int COLUMN = WIDTH + 190;
    private static final int ROW = 70;
    private static final int LONGEST_NAME = 22;

    public record Box(String name, int x, int y) {
        public String label() {
            return Words.shortened(name, LONGEST_NAME);
        }
    }

    /**
     * The calls of one to another.
     *
     * @param label such as {@code slow: yes, lost: no}
     * @param style {@code failed}, {@code unknown} or {@code passed}
     */
    public record Arrow(Box from, Box to, String label, String style) {
        /** It bends around the boxes between its ends. */
        public String path() {
            return "M" + (from.x + WIDTH) + " " + (from.y + HEIGHT / 2) + " Q" + middleX() + " " + (middleY() + bend())
                    + " " + to.x + " " + (to.y + HEIGHT / 2);
        }

        public int middleX() {
            return (from.x + WIDTH + to.x) / 2;
        }

        public int middleY() {
            return (from.y + to.y + HEIGHT) / 2 + bend();
        }

        private int bend() {
            return to.x - from.x == COLUMN ? 0 : ROW / 2 + 5;
        }
    }

    public static DependencyGraph of(List<JobTried> results) {
        Map<Finding.Call, List<String>> verdicts = new LinkedHashMap<>();
        results.forEach(result -> result.findings()
                .forEach(finding -> finding.call()
                        .ifPresent(call -> verdicts.computeIfAbsent(call, any -> new ArrayList<>())
                                .add(result.disturbance().replace("-dependency", "") + ": "
                                        + (finding.kind().equals(Finding.FAILURE)
                                                ? "no"
                                                : finding.is("dependency") ? "yes" : "?")))));
        Map<String, Box> boxes = new LinkedHashMap<>();
        verdicts.keySet().forEach(call -> place(call.to(), verdicts.keySet(), boxes, new HashSet<>()));
        List<Arrow> arrows = new ArrayList<>();
        verdicts.forEach((call, words) -> {
            String label = String.join(", ", words);
            arrows.add(new Arrow(
                    requireNonNull(boxes.get(call.from())),
                    requireNonNull(boxes.get(call.to())),
                    label,
                    label.contains(": no") ? "failed" : label.contains("?") ? "unknown" : "passed"));
        });
        return new DependencyGraph(List.copyOf(boxes.values()), arrows);
    }

    /** Places its callers first. One that is on the way already closes a circle, and does not count. */
    private static Box place(String name, Set<Finding.Call> calls, Map<String, Box> boxes, Set<String> onTheWay) {
        if (!boxes.containsKey(name)) {
            onTheWay.add(name);
            int x = calls.stream()
                    .filter(call -> call.to().equals(name) && !onTheWay.contains(call.from()))
                    .mapToInt(call -> place(call.from(), calls, boxes, onTheWay).x + COLUMN)
                    .max()
                    .orElse(1);
            onTheWay.remove(name);
            boxes.put(
                    name,
                    new Box(
                            name,
                            x,
                            8
                                    + ROW
                                            * (int) boxes.values().stream()
                                                    .filter(box -> box.x == x)
                                                    .count()));
        }
        return requireNonNull(boxes.get(name));
    }

    public int width() {
        return boxes.stream().mapToInt(Box::x).max().orElse(0) + WIDTH + 2;
    }

    public int height() {
        return boxes.stream().mapToInt(Box::y).max().orElse(0) + ROW;
    }
}
