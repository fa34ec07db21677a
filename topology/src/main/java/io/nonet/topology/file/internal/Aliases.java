package io.nonet.topology.file.internal;

import io.nonet.topology.TopologyException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** The events of a YAML text, with those of its anchor in place of each alias. It has limits, since a short text can expand without end. */
final class Aliases {
    private static final int DEEPEST = 50;
    private static final int MOST_CHARACTERS = 4_000_000;

    /** What an event counts as, besides its text. */
    private static final int CHARACTERS_OF_EVENT = 8;

    private final Iterator<Event> source;
    private final BiFunction<Event, TopologyException, RuntimeException> errors;
    private final List<Event> expanded = new ArrayList<>();
    private final Map<Anchor, Span> anchors = new HashMap<>();

    /** Where the collections begin that have not ended. */
    private final Deque<Integer> open = new ArrayDeque<>();

    private int next;
    private long repeated;

    /** How deeply the last event is nested, with what aliases stand for. */
    private int depth;

    private record Span(int start, int end) {}

    Aliases(Iterator<Event> source, BiFunction<Event, TopologyException, RuntimeException> errors) {
        this.source = source;
        this.errors = errors;
    }

    Event next() {
        if (next == expanded.size()) {
            Event event = source.next();
            if (event instanceof AliasEvent alias) {
                repeat(alias);
            } else {
                add(event);
            }
        }
        return expanded.get(next++);
    }

    /** The number of the next event, for {@link #seek}. */
    int position() {
        return next;
    }

    /** Goes to an event that was read, or to the one after the last of those. */
    void seek(int position) {
        next = position;
    }

    private void add(Event event) {
        int start = event instanceof CollectionEndEvent ? open.pop() : expanded.size();
        append(event);
        if (event instanceof CollectionStartEvent) {
            open.push(start);
        } else if (expanded.get(start) instanceof NodeEvent node) {
            node.getAnchor().ifPresent(anchor -> anchors.put(anchor, new Span(start, expanded.size())));
        }
    }

    private void append(Event event) {
        expanded.add(event);
        depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
        if (depth > DEEPEST) {
            throw wrong(event, "values that are nested at most " + DEEPEST + " deep", "more");
        }
    }

    private void repeat(AliasEvent alias) {
        Span span = anchors.get(alias.getAlias());
        if (span == null) {
            throw wrong(
                    alias, "an alias of a value that has ended before it", "none with the anchor " + alias.getAlias());
        }
        for (int i = span.start(); i < span.end(); i++) {
            Event event = expanded.get(i);
            append(event);
            repeated += CHARACTERS_OF_EVENT
                    + (event instanceof ScalarEvent scalar ? scalar.getValue().length() : 0);
            if (repeated > MOST_CHARACTERS) {
                throw wrong(alias, "aliases that stand for at most " + MOST_CHARACTERS + " characters", "more");
            }
        }
    }

    private RuntimeException wrong(Event at, String expected, String found) {
        return errors.apply(at, new TopologyException("YAML", expected, found));
    }
}
