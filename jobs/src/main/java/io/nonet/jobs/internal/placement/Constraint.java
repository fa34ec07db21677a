package io.nonet.jobs.internal.placement;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.PlacementRules;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A constraint or an affinity in a job, which compares a property of a client with a text: {@code checkConstraint} in {@code
 * scheduler/feasible.go} of Nomad 1.6.3.
 */
public record Constraint(String left, String operator, String right) {
    public static final String DATACENTER = "node.datacenter";

    public static final String POOL = "node.pool";

    public static final String DISTINCT_HOSTS = "distinct_hosts";
    public static final String DISTINCT_PROPERTY = "distinct_property";

    public static Constraint of(PlacementRules.Rule rule) {
        return new Constraint(rule.left(), rule.operator(), rule.right());
    }

    /** What a client must have to run a group, each about one property: its constraints, datacenters and node pool. */
    public static List<Constraint> onClients(GroupBlock group) {
        List<Constraint> all = new ArrayList<>(group.placement().constraints().stream()
                .map(Constraint::of)
                .filter(one ->
                        !one.operator.startsWith("distinct_") && one.property().isPresent())
                .toList());
        List<String> datacenters = group.placement().datacenters();
        if (!datacenters.isEmpty() && !datacenters.contains("*")) {
            all.add(new Constraint("${" + DATACENTER + "}", "in", String.join(",", datacenters)));
        }
        String pool = group.placement().nodePool();
        if (!pool.equals("all")) {
            all.add(new Constraint("${" + POOL + "}", "=", pool.isEmpty() ? "default" : pool));
        }
        return all;
    }

    /** The property in a text such as <code>${meta.rack}</code>. */
    public static Optional<String> propertyIn(String text) {
        return text.startsWith("${") && text.endsWith("}")
                ? Optional.of(text.substring(2, text.length() - 1))
                : Optional.empty();
    }

    /** The property that it is about, such as {@code meta.rack}; empty if it names none, or two. */
    public Optional<String> property() {
        return propertyIn(left).isPresent() && propertyIn(right).isPresent()
                ? Optional.empty()
                : propertyIn(left).or(() -> propertyIn(right));
    }

    /** Whether it holds on a client whose property has this value, or is not set. */
    public boolean holds(Optional<String> value) {
        if (value.isEmpty()) {
            return Set.of("!=", "not", "is_not_set").contains(operator);
        }
        return propertyIn(left).isPresent() ? holds(value.get(), right) : holds(left, value.get());
    }

    private boolean holds(String first, String second) {
        return switch (operator) {
            case "=", "==", "is" -> first.equals(second);
            case "!=", "not" -> !first.equals(second);
            case "<", "<=", ">", ">=" -> VersionConstraint.isInOrder(operator, compare(first, second));
            case "is_set" -> true;
            case "version", "semver" -> VersionConstraint.holds(first, second);
            case "regexp" -> new GoRegexp(second).isFoundIn(first);
            case "set_contains", "set_contains_all" -> parts(first).containsAll(parts(second));
            case "set_contains_any" -> !Collections.disjoint(parts(first), parts(second));
            case "in" ->
                parts(second).stream()
                        .anyMatch(
                                name -> new GoRegexp("^\\Q" + name.replace("*", "\\E.*\\Q") + "\\E$").isFoundIn(first));
            default -> false;
        };
    }

    private static int compare(String first, String second) {
        return isNumber(first) && isNumber(second)
                ? new BigDecimal(first).compareTo(new BigDecimal(second))
                : first.compareTo(second);
    }

    private static boolean isNumber(String text) {
        return text.matches("-?\\d{1,30}(\\.\\d{1,30})?");
    }

    private static List<String> parts(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).toList();
    }

    /** The values of a property for which all these constraints on it hold, the most natural first. Not every one, but enough. */
    public static List<String> solutions(String property, List<Constraint> constraints) {
        String ofSets = constraints.stream()
                .filter(one -> one.operator.startsWith("set_contains"))
                .flatMap(one -> parts(one.literal()).stream().limit(one.operator.endsWith("any") ? 1 : Long.MAX_VALUE))
                .distinct()
                .collect(Collectors.joining(","));
        String word = property.replaceFirst(".*\\.", "");
        return Stream.of(
                        constraints.stream().flatMap(Constraint::candidates),
                        Stream.of(ofSets),
                        IntStream.rangeClosed(1, GoRegexp.VARIANTS).mapToObj(number -> word + "-" + number))
                .flatMap(values -> values)
                .filter(value -> !value.isEmpty())
                .distinct()
                .filter(value -> constraints.stream().allMatch(one -> one.holds(Optional.of(value))))
                .toList();
    }

    private String literal() {
        return propertyIn(left).isPresent() ? right : left;
    }

    private Stream<String> candidates() {
        String text = literal();
        return switch (operator) {
            case "!=", "not", "is_set", "is_not_set" -> Stream.empty();
            case "<", "<=", ">", ">=" ->
                isNumber(text)
                        ? Stream.of("0", "1", "-1", "2", "-2", "3", "-3", "0.5", "-0.5")
                                .map(step -> new BigDecimal(text)
                                        .add(new BigDecimal(step))
                                        .toPlainString())
                        : Stream.of(text, text + "0", text.substring(0, Math.max(0, text.length() - 1)), "0");
            case "version", "semver" -> VersionConstraint.candidates(text);
            case "regexp" -> new GoRegexp(text).examples().stream();
            case "set_contains_any" -> parts(text).stream();
            case "in" -> parts(text).stream().map(name -> name.replace('*', '1'));
            default ->
                Stream.concat(Stream.of(text), propertyIn(left).isPresent() ? Stream.empty() : parts(text).stream());
        };
    }

    /** Returns it as it is written in a job file. */
    @Override
    public String toString() {
        return operator.equals("in")
                ? "the datacenter " + right.replace(",", " or ")
                : (left + " " + operator + " " + right).strip();
    }
}
