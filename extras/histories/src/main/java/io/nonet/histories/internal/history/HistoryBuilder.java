package io.nonet.histories.internal.history;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.nonet.observe.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Builds a {@link History} of client calls. It collects the request and response events, and then pairs them into operations. */
final class HistoryBuilder {
    /** Twice as many as fit into Java's default heap on a machine with 4 GB; see {@code docs/figures.md}. */
    static final int MAX_OPERATIONS = 2_000_000;

    /** Functions whose answer may repeat the value of the request. */
    private static final Set<String> REPEAT_VALUE = Set.of("write", "cas", "add", "enqueue");

    private static final int MAX_LISTED = 10;

    private final String file;
    private final int maxOperations;
    private final List<HistoryEvent> events = new ArrayList<>();
    /** A million operations have few different names, so equal ones share an object. */
    private final Map<String, Optional<String>> names = new HashMap<>();

    private int requests;

    /** The last request of each process that has no answer yet. */
    private final Map<String, Request> unanswered = new HashMap<>();
    /** The writes of a watched value, by key and value. */
    private final Map<Object, HistoryEvent> writes = new HashMap<>();
    /** Processes whose answers can no longer be matched with their requests. */
    private final Set<String> ambiguous = new HashSet<>();
    /** The position of the current event among all events, counted from 1. */
    private long position;

    private final List<Operation> operations = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    /** Problems that exclude no key. */
    private final List<Problem> remarks = new ArrayList<>();

    private final Set<Optional<String>> unjudged = new HashSet<>();
    private boolean cutOff;

    /** @param file its name, for messages */
    HistoryBuilder(String file, int maxOperations) {
        this.file = file;
        this.maxOperations = maxOperations;
    }

    /** @throws HistoryException if there are too many operations */
    void add(HistoryEvent event) {
        if (event.isRequest() && ++requests > maxOperations) {
            String problem = "there are more than %,d operations, the most that can be judged at once; each key is"
                    + " judged by itself, so split the file by key";
            throw wrong(event.line(), problem.formatted(maxOperations));
        }
        events.add(event);
    }

    /** The exception to throw if a line is invalid. */
    HistoryException wrong(int line, String problem) {
        return new HistoryException(file + ":" + line + ": " + problem, null);
    }

    /** Returns one shared object for equal names of processes, functions, keys and agents. */
    Optional<String> name(String name) {
        return names.computeIfAbsent(name, Optional::of);
    }

    /** Adds a problem that excludes no key. */
    void remark(int line, String words) {
        remarks.add(new Problem(line, words));
    }

    /** Says that the file ends in the middle of this line. */
    void cutOff(int line) {
        cutOff = true;
        remark(line, "is cut off; only the lines before it are judged");
    }

    List<HistoryEvent> events() {
        return events;
    }

    private record Request(HistoryEvent event, long position) {}

    private void addRequest(Model model, HistoryEvent event) {
        Request earlier = unanswered.put(event.process(), new Request(event, position));
        if (earlier != null) {
            problem(
                    event,
                    "process %s sends another request before line %d is answered, so its later answers are ambiguous"
                            .formatted(event.process(), earlier.event().line()));
            unjudged.add(earlier.event().key());
            ambiguous.add(event.process());
        }
        if (!model.functions().contains(event.function())) {
            String known = String.join(", ", model.functions().stream().sorted().toList());
            problem(
                    event,
                    "f: expected one of %s, as of a %s, found %s".formatted(known, model.word(), event.function()));
        }
        model.problem(event).ifPresent(words -> problem(event, words));
        if (model == Model.WATCH && event.function().equals("write")) {
            // Values must be unique, because the value of an answer tells which write the watch has seen.
            HistoryEvent same = writes.putIfAbsent(List.of(event.key(), EqualValue.of(event.value())), event);
            if (same != null) {
                String words = "value: expected each value to be written once, found %s again, as in line %d"
                        .formatted(event.value(), same.line());
                problem(event, words);
            }
        }
    }

    private void addAnswer(Model model, HistoryEvent event) {
        Request request = unanswered.remove(event.process());
        if (request == null) {
            problem(event, "process %s has an answer without a request".formatted(event.process()));
            return;
        }
        HistoryEvent asked = request.event();
        boolean repeatsValue = REPEAT_VALUE.contains(event.function())
                && event.ok()
                && !event.value().isNull();
        boolean matches = asked.function().equals(event.function())
                && (event.key().isEmpty() || event.key().equals(asked.key()))
                && (!repeatsValue || EqualValue.of(event.value()).equals(EqualValue.of(asked.value())));
        if (!matches) {
            problem(
                    event,
                    "process %s has an answer that does not match its request: it asked for %s in line %d, but the answer is for %s"
                            .formatted(event.process(), describe(asked), asked.line(), describe(event)));
            unjudged.add(asked.key());
            return;
        }
        model.problem(event).ifPresent(words -> {
            problem(event, words);
            unjudged.add(asked.key());
        });
        operations.add(operation(request, Optional.of(event)));
    }

    /**
     * Makes the history of all events. A request without an answer may take effect at any later time. Call this only once.
     *
     * <p>If an answer and its request do not match, it is unclear what happened to their keys, so these keys are not judged. Other
     * keys are, because keys do not affect each other. If a process sends a request before its last one is answered, all keys that
     * it uses from then on are not judged.
     *
     * @param initial the initial value of all keys except those in {@code initialByKey}
     * @throws HistoryException if there are no operations, or none that can be judged
     */
    History build(Model model, JsonNode initial, Map<String, JsonNode> initialByKey) {
        for (HistoryEvent event : events) {
            position++;
            if (ambiguous.contains(event.process())) {
                unjudged.add(event.key());
            } else if (event.isRequest()) {
                addRequest(model, event);
            } else {
                addAnswer(model, event);
            }
        }
        unanswered.values().forEach(request -> operations.add(operation(request, Optional.empty())));
        if (operations.isEmpty() && problems.isEmpty()) {
            throw new HistoryException(file + ": expected operations, found none: there is nothing to judge", null);
        }
        List<Operation> judged = operations.stream()
                .filter(one -> !unjudged.contains(one.key()))
                .sorted(comparingLong(Operation::invoked))
                .toList();
        // An operation without a key may have used any key.
        if (judged.isEmpty() || unjudged.contains(Optional.<String>empty())) {
            String which = problems.stream()
                    .limit(MAX_LISTED)
                    .map(problem -> "\n  " + file + ":" + problem.line() + ": " + problem.words())
                    .collect(joining());
            int more = problems.size() - MAX_LISTED;
            throw new HistoryException(
                    file + ": nothing in it can be judged, because it is unclear what happened:" + which
                            + (more > 0 ? "\n  and " + more + " more" : ""),
                    null);
        }
        problems.addAll(remarks);
        Set<String> unjudgedKeys = unjudged.stream().flatMap(Optional::stream).collect(toSet());
        return new History(model, initial, initialByKey, judged, unjudgedKeys, problems, cutOff);
    }

    private void problem(HistoryEvent event, String words) {
        problems.add(new Problem(event.line(), words));
        unjudged.add(event.key());
    }

    private static String describe(HistoryEvent event) {
        return event.function()
                + (REPEAT_VALUE.contains(event.function()) ? " " + event.value() : "")
                + event.key().map(key -> " of " + key).orElse("");
    }

    private Operation operation(Request request, Optional<HistoryEvent> answer) {
        HistoryEvent asked = request.event();
        Outcome outcome = answer.flatMap(HistoryEvent::outcome).orElse(Outcome.INFO);
        return new Operation(
                asked.line(),
                asked.process(),
                asked.function(),
                asked.key(),
                asked.value(),
                answer.map(HistoryEvent::value).orElse(NullNode.getInstance()),
                outcome,
                request.position(),
                outcome == Outcome.INFO ? Operation.OPEN : position,
                asked.time(),
                answer.map(HistoryEvent::time).orElse(OptionalLong.empty()),
                answer.flatMap(HistoryEvent::target).or(asked::target),
                answer.flatMap(HistoryEvent::freshness).or(asked::freshness));
    }
}
