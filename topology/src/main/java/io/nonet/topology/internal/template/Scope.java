package io.nonet.topology.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.internal.Hole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The variables of one template on one kind of machine. It limits the work, since a template may loop or refer to itself. Not thread-safe. */
final class Scope {
    private static final int MOST_STEPS = 200_000;
    private static final int DEEPEST = 60;

    /** Where a tool finds its values. */
    @FunctionalInterface
    interface Source {
        /** The value of a name, which may have dots, such as {@code var.region}. */
        Optional<JsonNode> find(String name, Scope scope);

        /** The text of a template that another one includes. */
        default Optional<String> template(String name) {
            return Optional.empty();
        }
    }

    /** The variables whose default was taken. */
    final Set<String> unset = new TreeSet<>();
    /** Those that the template sets itself. */
    final Map<String, JsonNode> own = new HashMap<>();

    final Source source;
    private final Map<String, JsonNode> given;
    private final Set<String> reading = new HashSet<>();
    private long steps;
    private int depth;

    /** @param given by the user, so they win */
    Scope(Map<String, JsonNode> given, Source source) {
        this.given = given;
        this.source = source;
    }

    JsonNode get(String name) {
        return find(name).orElseGet(() -> Values.text(Hole.undefined(name)));
    }

    Optional<JsonNode> find(String name) {
        JsonNode known = own.getOrDefault(name, given.get(name));
        if (known != null) {
            return Optional.of(known);
        }
        if (!reading.add(name)) {
            return Optional.of(Values.text(Hole.of(name)));
        }
        try {
            return source.find(name, this).map(value -> named(value, name));
        } finally {
            reading.remove(name);
        }
    }

    /** Sets a variable of a script, unless the user has given it. */
    void assign(String name, JsonNode value) {
        own.put(name, given.getOrDefault(name, value));
    }

    /** The user can fill a hole that has no name by setting the variable that has it. */
    private static JsonNode named(JsonNode value, String name) {
        return Values.isUnknown(value) && Hole.namesIn(value.asText()).contains("")
                ? Values.text(Hole.of(name))
                : value;
    }

    /** Whether there is time for so many more steps. */
    boolean allows(long more) {
        steps += more;
        return steps < MOST_STEPS;
    }

    /** Whether one more level of nesting is allowed. Call {@link #leave} in either case. */
    boolean enter() {
        return ++depth < DEEPEST && allows(1);
    }

    void leave() {
        depth--;
    }
}
