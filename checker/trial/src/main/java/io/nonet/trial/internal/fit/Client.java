package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.jobs.internal.placement.Constraint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A Nomad client of the test cluster while it is being planned. Its properties are chosen to suit the task groups that are assigned to it.
 * An empty value is one that is not set.
 */
final class Client {
    final List<GroupRequirements> taken = new ArrayList<>();

    private final Map<String, List<Constraint>> constraints = new HashMap<>();
    private final Map<String, String> values = new TreeMap<>();

    /** The properties that are set. */
    Map<String, String> values() {
        Map<String, String> set = new TreeMap<>(values);
        set.values().removeIf(String::isEmpty);
        return set;
    }

    /**
     * Changes its properties so that it can run one more group, if that is possible.
     *
     * @param all the clients so far
     */
    boolean take(GroupRequirements demand, List<Client> all) {
        if (!meet(demand.constraints, demand, all)) {
            return false;
        }
        if (all.stream().noneMatch(other -> other.taken.contains(demand))) {
            demand.affinities().forEach(wish -> meet(List.of(wish), demand, all));
        }
        demand.varied
                .keySet()
                .forEach(property -> meet(List.of(new Constraint("${" + property + "}", "is_set", "")), demand, all));
        demand.readMeta().forEach(wish -> meet(List.of(wish), demand, all));
        taken.add(demand);
        return true;
    }

    /** Meets all of these constraints and the earlier ones, or changes nothing. */
    private boolean meet(List<Constraint> more, GroupRequirements demand, List<Client> all) {
        Map<String, List<Constraint>> joined = new HashMap<>();
        for (Constraint constraint : more) {
            List<Constraint> own = joined.computeIfAbsent(
                    constraint.property().orElseThrow(),
                    property -> new ArrayList<>(constraints.getOrDefault(property, List.of())));
            // Many groups have the same ones.
            if (!own.contains(constraint)) {
                own.add(constraint);
            }
        }
        Map<String, String> chosen = new HashMap<>();
        joined.forEach(
                (property, own) -> choose(property, own, demand, all).ifPresent(value -> chosen.put(property, value)));
        if (chosen.size() < joined.size()) {
            return false;
        }
        constraints.putAll(joined);
        values.putAll(chosen);
        return true;
    }

    private Optional<String> choose(String property, List<Constraint> own, GroupRequirements demand, List<Client> all) {
        Predicate<String> holds = value ->
                own.stream().allMatch(one -> one.holds(Optional.of(value).filter(any -> !value.isEmpty())));
        String present = values.get(property);
        if (present != null && holds.test(present)) {
            return Optional.of(present);
        }
        List<Client> others = all.stream().filter(other -> !other.equals(this)).toList();
        Stream<String> candidates = Stream.of(
                        demand.varied.getOrDefault(property, List.of()).stream(),
                        ClientProperties.usual(property).stream(),
                        Stream.of("").filter(any -> mayStayUnset(property, own)),
                        Constraint.solutions(property, own).stream())
                .flatMap(some -> some)
                .filter(holds)
                .filter(value -> !ClientProperties.isUnique(property)
                        || value.isEmpty()
                        || others.stream().noneMatch(other -> other.has(property, value)));
        if (!demand.varied.containsKey(property)) {
            return candidates.findFirst();
        }
        List<String> named = demand.varied.get(property);
        return candidates.min(Comparator.comparing((String value) -> !named.isEmpty() && !named.contains(value))
                .thenComparingLong(value -> others.stream()
                        .filter(other -> other.taken.contains(demand) && other.has(property, value))
                        .count()));
    }

    /** A client that Nonet leaves alone has attributes and a datacenter of its own, which might be the wrong ones. */
    private static boolean mayStayUnset(String property, List<Constraint> own) {
        return property.startsWith(ClientProperties.META)
                || property.equals(ClientProperties.CLASS)
                || ClientProperties.isUnique(property)
                || (property.startsWith("attr.")
                        && own.stream().anyMatch(one -> one.operator().equals("is_not_set")));
    }

    private boolean has(String property, String value) {
        return value.equals(values.get(property));
    }
}
