package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The variables that are visible while one template is rendered for one kind of machine. It limits the work, since a template may loop or
 * refer to itself. Not thread-safe.
 */
final class Scope {
    /** The construct to blame once the work has reached a limit. */
    static final String TOO_MUCH = "a template that loops or nests this much";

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

        /** The file and the line in which a value is written; empty if that is not known. */
        default String placeOf(JsonNode written) {
            return "";
        }
    }

    /** The variables whose default was taken. */
    final Set<String> unset = new TreeSet<>();
    /** The variables that the template sets itself. */
    final Map<String, JsonNode> own = new HashMap<>();

    final Source source;
    private final Map<String, JsonNode> given;
    private final Set<String> reading = new HashSet<>();
    private final Work work;

    private static final class Work {
        long steps;
        int depth;
    }

    /** @param given by the user, so they win */
    Scope(Map<String, JsonNode> given, Source source) {
        this(given, source, new Work());
    }

    private Scope(Map<String, JsonNode> given, Source source, Work work) {
        this.given = given;
        this.source = source;
        this.work = work;
    }

    /** The scope of another host or module. Its work counts as that of this one. */
    Scope reading(Source other) {
        return new Scope(given, other, work);
    }

    JsonNode get(String name) {
        return find(name).orElseGet(() -> Values.text(MissingValue.undefined(name)));
    }

    Optional<JsonNode> find(String name) {
        JsonNode known = own.getOrDefault(name, given.get(name));
        if (known != null) {
            return Optional.of(known);
        }
        if (!reading.add(name)) {
            return Optional.of(Values.text(MissingValue.of(name)));
        }
        try {
            return withoutOwn(() -> source.find(name, this)).map(value -> named(value, name));
        } finally {
            reading.remove(name);
        }
    }

    /** Neither the value of a variable nor a lookup sees the variables of the template that uses it. */
    <T> T withoutOwn(Supplier<T> value) {
        Map<String, JsonNode> hidden = new HashMap<>(own);
        own.clear();
        try {
            return value.get();
        } finally {
            own.clear();
            own.putAll(hidden);
        }
    }

    /** Gives the constructs in a result the place of the text from which it was computed. */
    JsonNode located(JsonNode result, JsonNode written) {
        return Values.explained(
                result, reason -> reason.construct().isEmpty() ? reason : reason.at(source.placeOf(written)));
    }

    /** The user's value of a name. */
    Optional<JsonNode> given(String name) {
        return Optional.ofNullable(given.get(name));
    }

    /** Sets a variable of a script, unless the user has given it. */
    void assign(String name, JsonNode value) {
        own.put(name, given.getOrDefault(name, value));
    }

    /** The user can fill a placeholder that has no name by setting the variable that has it. */
    private static JsonNode named(JsonNode value, String name) {
        if (!Values.isUnknown(value) || !Values.lacksVariable(value)) {
            return Values.explained(value, reason -> reason.within(name));
        }
        if (Values.isUndefined(value)) {
            return Values.text(MissingValue.undefined(name));
        }
        String own = Values.nameAs(name, value);
        boolean mayBeUndefined = value instanceof Values.Failed || MissingValue.mayBeUndefined(value.asText());
        return Values.text(mayBeUndefined ? MissingValue.doubtful(own) : MissingValue.of(own));
    }

    /** Whether there is time for so many more steps. */
    boolean allows(long more) {
        work.steps += more;
        return work.steps < MOST_STEPS;
    }

    /** Whether one more level of nesting is allowed. Call {@link #leave} in either case. */
    boolean enter() {
        return ++work.depth < DEEPEST && allows(1);
    }

    void leave() {
        work.depth--;
    }
}
