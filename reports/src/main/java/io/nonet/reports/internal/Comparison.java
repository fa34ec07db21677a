package io.nonet.reports.internal;

import static java.util.Comparator.comparing;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Measurement;
import io.nonet.reports.model.RequestStats.Counts;
import io.nonet.reports.model.RequestStats.Counts.Latencies;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.RunReport.CheckResult;
import io.nonet.reports.model.RunReport.StepTime;
import io.nonet.reports.model.internal.Words;
import io.nonet.support.internal.VisibleText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares two runs, such as runs of one scenario with two versions.
 *
 * <p>Steps and checks are paired by their ids if both have one, and else by name, so a reworded step still has one row. Checks that share
 * an id count as held only if all held, and of several numbers with one id or name the largest counts. The duration of the whole run is
 * compared only if both runs are complete. A latency of 0 means that no request got a response, so it is not compared.
 *
 * @param differences the numbers of either run
 */
public record Comparison(RunReport before, RunReport after, List<Difference> differences) {
    private static final double NANOS = 1e9;
    private static final String ROW = "%-9s %-44s %12s %12s %9s  %s";
    private static final int MAX_NAME = 44;

    /**
     * Compares two runs. Steps and checks are paired by id if both have one, else by name; a pair has its name in the second run. If a run
     * has several numbers of one id or name, the largest counts. The total duration is left out if either run is incomplete.
     */
    public static Comparison of(RunReport before, RunReport after) {
        Map<Figure, String> names = new LinkedHashMap<>();
        Map<Figure, Double> old = figures(before, after, names);
        Map<Figure, Double> now = figures(after, before, names);
        Set<Figure> figures = new LinkedHashSet<>(old.keySet());
        figures.addAll(now.keySet());
        List<Difference> differences = figures.stream()
                .map(one -> new Difference(
                        one.kind(),
                        names.getOrDefault(one, one.key().text()),
                        one.unit(),
                        Optional.ofNullable(old.get(one)),
                        Optional.ofNullable(now.get(one))))
                .toList();
        return new Comparison(before, after, differences);
    }

    /** What pairs something with its counterpart in the other run: its id, or its name. */
    private record PairKey(String text, boolean isId) {
        /** The id, unless there is none, or the other run knows the same thing by its name only. */
        static PairKey of(Optional<String> id, String name, Set<PairKey> ofOtherRun) {
            PairKey own = of(id, name);
            PairKey byName = new PairKey(name, false);
            return !ofOtherRun.contains(own) && ofOtherRun.contains(byName) ? byName : own;
        }

        static PairKey of(Optional<String> id, String name) {
            return new PairKey(id.orElse(name), id.isPresent());
        }
    }

    /** Identifies a number of a run. */
    private record Figure(String kind, PairKey key, String unit) {
        Figure(String kind, String name, String unit) {
            this(kind, new PairKey(name, false), unit);
        }
    }

    /** The numbers of a run. Puts the names of its steps and phases into {@code names}. */
    private static Map<Figure, Double> figures(RunReport run, RunReport other, Map<Figure, String> names) {
        Map<Figure, Double> figures = new LinkedHashMap<>();
        if (run.ending().complete() && other.ending().complete()) {
            figures.put(new Figure("run", "whole run", "s"), run.endNanos() / NANOS);
        }
        run.measurements().forEach(seen -> {
            Measurement measured = seen.observation();
            figures.merge(new Figure("measured", measured.name(), measured.unit()), measured.value(), Math::max);
        });
        Set<PairKey> otherSteps = other.stepTimes().stream()
                .filter(time -> time.kind() == StepTime.Kind.STEP)
                .map(time -> PairKey.of(time.id(), time.name()))
                .collect(Collectors.toSet());
        for (StepTime time : run.stepTimes()) {
            Figure figure = new Figure(Words.of(time.kind()), PairKey.of(time.id(), time.name(), otherSteps), "s");
            double seconds = time.nanos() / NANOS;
            if (seconds >= figures.getOrDefault(figure, seconds)) {
                figures.put(figure, seconds);
                names.put(figure, time.name());
            }
        }
        Counts total = run.requests().total();
        if (total.total() > 0) {
            Latencies latencies = total.latencies();
            figures.put(new Figure("requests", "answered", "requests"), (double) total.ok());
            figures.put(new Figure("requests", "failed", "requests"), (double) total.fail());
            figures.put(new Figure("requests", "may have happened", "requests"), (double) total.info());
            figures.put(new Figure(Difference.LATENCY, "p50", "ms"), latencies.p50());
            figures.put(new Figure(Difference.LATENCY, "p90", "ms"), latencies.p90());
            figures.put(new Figure(Difference.LATENCY, "p99", "ms"), latencies.p99());
            figures.put(new Figure(Difference.LATENCY, "max", "ms"), latencies.max());
        }
        return figures;
    }

    /** Lines of at most 100 columns: both runs, their numbers side by side, the checks that changed, and what got slower. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("A  " + oneLine(before.started().runId()) + ": "
                + before.ending().word());
        lines.add(
                "B  " + oneLine(after.started().runId()) + ": " + after.ending().word());
        Map<String, String> old = before.started().versions();
        Map<String, String> now = after.started().versions();
        Set<String> programs = new TreeSet<>(old.keySet());
        programs.addAll(now.keySet());
        for (String program : programs) {
            String one = old.getOrDefault(program, "none");
            String other = now.getOrDefault(program, "none");
            lines.add("   " + oneLine(program + " " + (one.equals(other) ? one : one + " -> " + other)));
        }
        lines.add("");
        lines.add(ROW.formatted("", "", "A", "B", "change", "").stripTrailing());
        for (Difference each : differences) {
            String change = each.percent()
                    .map(percent -> String.format(Locale.ROOT, "%+.0f %%", percent))
                    .orElse("");
            String word = each.slower() ? "slower" : each.faster() ? "faster" : "";
            String name = Words.shortened(words(each.name()), MAX_NAME);
            lines.add(ROW.formatted(each.kind(), name, each.text(each.before()), each.text(each.after()), change, word)
                    .stripTrailing());
        }
        lines.add("");
        heldOnlyIn(before, after).forEach(check -> lines.add("no longer proved: " + oneLine(Words.name(check))));
        heldOnlyIn(after, before).forEach(check -> lines.add("proved now: " + oneLine(Words.name(check))));
        List<Difference> slower = differences.stream()
                .filter(Difference::slower)
                .sorted(comparing((Difference one) -> one.percent().orElse(Double.MAX_VALUE))
                        .reversed())
                .toList();
        lines.add(
                differences.stream().noneMatch(Difference::isTimeInBoth)
                        ? "Cannot tell what got slower: the runs have no time in common."
                        : slower.isEmpty() ? "Nothing got slower." : "Slower in B:");
        slower.forEach(each -> lines.add("  %s %s: %s instead of %s"
                .formatted(each.kind(), words(each.name()), each.text(each.after()), each.text(each.before()))));
        return lines;
    }

    /** An object with {@code before}, {@code after}, {@code differences}, {@code noLongerProved}, {@code newlyProved}. */
    public String json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("schema", "nonet-comparison/1");
        add(json.putObject("before"), before);
        add(json.putObject("after"), after);
        ArrayNode array = json.putArray("differences");
        for (Difference difference : differences) {
            ObjectNode each = array.addObject()
                    .put("kind", difference.kind())
                    .put("name", difference.name())
                    .put("unit", difference.unit());
            difference.before().ifPresent(value -> each.put("before", value));
            difference.after().ifPresent(value -> each.put("after", value));
            difference.percent().ifPresent(value -> each.put("percent", value));
            each.put("slower", difference.slower()).put("faster", difference.faster());
        }
        heldOnlyIn(before, after).stream().map(Check::name).forEach(json.putArray("noLongerProved")::add);
        heldOnlyIn(after, before).stream().map(Check::name).forEach(json.putArray("newlyProved")::add);
        return VisibleText.ofLines(json.toPrettyString());
    }

    private static void add(ObjectNode json, RunReport run) {
        json.put("runId", run.started().runId())
                .put("name", run.started().name())
                .put("verdict", run.ending().verdictWord());
        run.started().versions().forEach(json.putObject("versions")::put);
    }

    /** The checks that held in the first of these runs only. */
    private static List<Check> heldOnlyIn(RunReport run, RunReport other) {
        Map<PairKey, Check> held = held(run, other);
        held.keySet().removeAll(held(other, run).keySet());
        return List.copyOf(held.values());
    }

    /** The checks that held every time, also under other names of their id. */
    private static Map<PairKey, Check> held(RunReport run, RunReport other) {
        Set<PairKey> otherChecks = other.checks().stream()
                .map(check -> PairKey.of(check.last().id(), check.name()))
                .collect(Collectors.toSet());
        Map<PairKey, Check> checks = new LinkedHashMap<>();
        for (CheckResult result : run.checks()) {
            PairKey key = PairKey.of(result.last().id(), result.name(), otherChecks);
            checks.merge(key, result.last(), (first, later) -> later.passed() ? first : later);
        }
        checks.values().removeIf(check -> !check.passed());
        return checks;
    }

    /** A recorded name in words. */
    private static String words(String name) {
        return oneLine(Words.name(name));
    }

    /** Text from the cluster in one line, with control characters made visible so that they cannot control a terminal. */
    private static String oneLine(String text) {
        return VisibleText.of(text.replaceAll("(\\s|\\R)+", " "));
    }

    /**
     * A number in both runs, or in one of them.
     *
     * @param before the number in the first run; empty if it has none
     * @param after the number in the second run; empty if it has none
     */
    public record Difference(String kind, String name, String unit, Optional<Double> before, Optional<Double> after) {
        static final String LATENCY = "latency";

        /** Two runs of the same scenario may differ by less than this. */
        private static final double NOTEWORTHY_SHARE = 0.10;

        private static final double NOTEWORTHY_SECONDS = 0.05;
        private static final double NOTEWORTHY_LATENCY_MILLIS = 1;

        private boolean isTime() {
            return unit.equals("s") || unit.equals("ms");
        }

        /** Whether it is a duration that both runs have, so that it can be slower. */
        private boolean isTimeInBoth() {
            return isTime() && known(before).isPresent() && known(after).isPresent();
        }

        /** One of the two numbers; empty also for a latency of 0, which means that no request was answered. */
        private Optional<Double> known(Optional<Double> value) {
            return value.filter(number -> number != 0 || !kind.equals(LATENCY));
        }

        /** Whether it took longer by more than 10 %, and by more than 50 ms; for a latency, by more than 1 ms. */
        public boolean slower() {
            return isTimeInBoth() && isLonger(before.get(), after.get());
        }

        /** Whether it took less time, by the same limits. */
        public boolean faster() {
            return isTimeInBoth() && isLonger(after.get(), before.get());
        }

        /** The change in percent of the first number; empty if either is missing or the first is 0. */
        public Optional<Double> percent() {
            return before.filter(old -> old != 0).flatMap(old -> known(after).map(now -> 100 * (now - old) / old));
        }

        private boolean isLonger(double first, double second) {
            double minimum = unit.equals("s")
                    ? NOTEWORTHY_SECONDS
                    : kind.equals(LATENCY) ? NOTEWORTHY_LATENCY_MILLIS : 1000 * NOTEWORTHY_SECONDS;
            return second - first > minimum && second - first > NOTEWORTHY_SHARE * first;
        }

        /** One of the two numbers, with its unit if it is a time. */
        private String text(Optional<Double> value) {
            return known(value)
                    .map(number -> Words.number(number) + (isTime() ? " " + unit : ""))
                    .orElse("-");
        }
    }
}
