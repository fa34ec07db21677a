package io.nonet.histories.internal.history;

import static io.nonet.client.internal.JsonNodes.forEachField;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.histories.internal.history.HistoryLines.Line;
import io.nonet.observe.Freshness;
import io.nonet.observe.Outcome;
import io.nonet.support.internal.FileErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a file of events: one JSON object a line, or Jepsen's {@code history.edn}; see {@code docs/consistency.md}.
 *
 * <p>Besides the rules of that page, these hold:
 *
 * <ul>
 *   <li>A process is a whole number or a text, and {@code 0} is the same process as {@code "0"}. Numbers are compared by value.
 *   <li>The response to {@code write}, {@code cas}, {@code add} or {@code enqueue} repeats the value or omits it. Times never decrease.
 *   <li>{@code freshness} has a {@code mode}, and may have {@code index}, {@code lastContactNanos} and {@code knownLeader}.
 *   <li>Sets and queues start with an array, and locks start free. In a history without keys, an initial object is the value itself.
 *   <li>A line that is no event makes the file invalid, except a last line that is cut off. An event that does not fit, such as a response
 *       without a request, excludes its key, and the result is then at best unknown.
 * </ul>
 */
final class HistoryFile {
    private static final int MAX_SHOWN = 80;
    private static final Set<String> MODES = Set.of("default", "consistent", "stale");
    /**
     * The event itself, and 100 levels within its value, far more than anybody can read. Comparing values needs some stack frames
     * for each level.
     */
    private static final int MAX_DEPTH = 101;

    /** Reads numbers exactly, and refuses duplicate fields and values that are too deep to compare. */
    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            // So that messages show 1.0 as it is in the file.
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final String INITIAL = "initial";
    /** The end of a line that was cut off within a number or a word of JSON. */
    private static final Pattern PARTIAL_TOKEN =
            Pattern.compile("(?:(?<=[0-9])[.eE][-+]?|(?<=[:,\\[ ])(?:-|tr?u?|fa?l?s?|nu?l?))$");

    private final HistoryBuilder builder;
    private JsonNode initial = NullNode.getInstance();
    /** The line of {@link #initial}; 0 if there is none. */
    private int initialLine;

    /**
     * Reads a file. Call {@link #history} afterwards; by then the bytes of the file need not be in memory any more.
     *
     * @throws HistoryException if a line is invalid, or there are too many operations
     */
    HistoryFile(byte[] bytes, HistoryBuilder builder) {
        this.builder = builder;
        HistoryLines lines = new HistoryLines(bytes, builder);
        if (EdnHistory.isEdn(new HistoryLines(bytes, builder))) {
            new EdnHistory(lines, builder).forEachEvent(this::addLine);
            EdnHistory.separateKeys(builder.events());
        } else {
            while (lines.hasNext()) {
                addLine(lines.next());
            }
        }
    }

    private void addLine(Line line) {
        int number = line.number();
        String text = line.text();
        if (text.isBlank()) {
            return;
        }
        try {
            if (!(json(text) instanceof ObjectNode json)) {
                String shown = text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + " …";
                throw builder.wrong(number, "expected a JSON object, found " + shown);
            }
            if (json.has(INITIAL)) {
                addInitial(number, json);
            } else {
                add(event(number, json));
            }
        } catch (JsonProcessingException e) {
            if (line.ended() || !isBeginning(text)) {
                throw builder.wrong(number, "expected a JSON object, but " + FileErrors.reasonInLine(e));
            }
            builder.cutOff(number);
        }
    }

    /** Whether a text is the beginning of a JSON object that was cut off. */
    private static boolean isBeginning(String text) {
        try {
            json(PARTIAL_TOKEN.matcher(text).replaceFirst("0"));
            return false;
        } catch (JsonProcessingException e) {
            return e.getOriginalMessage().startsWith("Unexpected end-of-input")
                    && text.stripLeading().startsWith("{");
        }
    }

    private void addInitial(int number, ObjectNode json) {
        if (json.size() > 1) {
            throw builder.wrong(number, INITIAL + ": expected nothing else in its line, found " + json);
        }
        if (!builder.events().isEmpty()) {
            throw builder.wrong(number, INITIAL + ": expected before the first event, found after it");
        }
        if (initialLine > 0) {
            throw builder.wrong(number, INITIAL + ": expected in one line, found again after line " + initialLine);
        }
        initialLine = number;
        initial = json.get(INITIAL);
    }

    /**
     * @param wanted what the operations work on; empty to detect it from the operations
     * @throws HistoryException if there is nothing that can be judged
     */
    History history(Optional<Model> wanted) {
        Model model = wanted.orElseGet(() -> Model.of(builder.events()));
        Set<String> known =
                builder.events().stream().flatMap(event -> event.key().stream()).collect(toSet());
        Map<String, JsonNode> byKey = new HashMap<>();
        // An object has the values by key, unless the operations have no keys.
        if (!known.isEmpty() && initial instanceof ObjectNode object) {
            forEachField(object, byKey::put);
            initial = NullNode.getInstance();
        }
        byKey.keySet().stream()
                .filter(key -> !known.contains(key))
                .sorted()
                .forEach(key -> builder.remark(initialLine, INITIAL + ": no operation uses key " + key));
        if (model == Model.LOCK && !(initial.isNull() && byKey.isEmpty())) {
            builder.remark(initialLine, INITIAL + ": is ignored, because locks are free at the beginning");
        }
        boolean many = model == Model.SET || model == Model.QUEUE;
        Stream.concat(Stream.of(initial), byKey.values().stream())
                .filter(value -> many && !value.isNull() && !value.isArray())
                .findFirst()
                .ifPresent(value -> {
                    String expected = "expected an array of what is in the " + model.word();
                    throw builder.wrong(initialLine, INITIAL + ": " + expected + ", found " + value);
                });
        return builder.build(model, initial, byKey);
    }

    private void add(HistoryEvent event) {
        if (!builder.events().isEmpty()) {
            HistoryEvent earlier = builder.events().getLast();
            if (earlier.time().isPresent() != event.time().isPresent()) {
                throw builder.wrong(event.line(), "time: expected in all events or in none");
            }
            long before = earlier.time().orElse(0);
            long now = event.time().orElse(0);
            if (now < before) {
                throw builder.wrong(
                        event.line(),
                        "time: expected %d or later, as in line %d, found %d; put the events in the order of their times"
                                .formatted(before, earlier.line(), now));
            }
        }
        builder.add(event);
    }

    /** @throws JsonProcessingException if the text is not valid JSON, or a number in it is too large to calculate with */
    static JsonNode json(String text) throws JsonProcessingException {
        try {
            return MAPPER.readTree(text);
        } catch (MismatchedInputException e) {
            throw new JsonParseException(null, "there is more text after the end of its value", e);
        } catch (NumberFormatException | ArithmeticException e) {
            throw new JsonParseException(null, "a number in it is too large", e);
        }
    }

    private HistoryEvent event(int line, ObjectNode json) {
        return new HistoryEvent(
                line,
                outcome(line, json),
                required(line, "", json, "process", "a number or a name"),
                required(line, "", json, "f", "what is asked"),
                scalar(line, json, "key"),
                field(json, "value").orElse(NullNode.getInstance()),
                whole(line, "", json, "time").map(OptionalLong::of).orElse(OptionalLong.empty()),
                scalar(line, json, "target"),
                field(json, "freshness").map(node -> freshness(line, node)));
    }

    /** @param within the prefix of the field's name in messages */
    private String required(int line, String within, ObjectNode json, String field, String expected) {
        return scalar(line, json, field)
                .orElseThrow(() -> builder.wrong(line, within + field + ": expected " + expected + ", found nothing"));
    }

    private Optional<Outcome> outcome(int line, ObjectNode json) {
        String expected = "invoke, ok, fail or info";
        String word = required(line, "", json, "type", expected);
        return switch (word) {
            case "invoke" -> Optional.empty();
            case "ok" -> Optional.of(Outcome.OK);
            case "fail" -> Optional.of(Outcome.FAIL);
            case "info" -> Optional.of(Outcome.INFO);
            default -> throw builder.wrong(line, "type: expected " + expected + ", found " + word);
        };
    }

    private Optional<String> scalar(int line, ObjectNode json, String field) {
        return field(json, field).flatMap(node -> {
            if (node.isTextual() || node.isIntegralNumber()) {
                return builder.name(node.asText());
            }
            throw builder.wrong(line, field + ": expected a text or a whole number, found " + node);
        });
    }

    /** @param within the prefix of the field's name in messages */
    private Optional<Long> whole(int line, String within, ObjectNode json, String field) {
        return field(json, field).map(node -> {
            if (node.isNumber() && node.canConvertToLong() && node.canConvertToExactIntegral()) {
                return node.longValue();
            }
            throw builder.wrong(line, within + field + ": expected a whole number, found " + node);
        });
    }

    private Freshness freshness(int line, JsonNode node) {
        if (!(node instanceof ObjectNode json)) {
            throw builder.wrong(line, "freshness: expected an object, found " + node);
        }
        String mode = required(line, "freshness.", json, "mode", "a mode");
        if (!MODES.contains(mode)) {
            throw builder.wrong(line, "freshness.mode: expected default, consistent or stale, found " + mode);
        }
        return new Freshness(
                mode,
                whole(line, "freshness.", json, "index"),
                whole(line, "freshness.", json, "lastContactNanos").map(Duration::ofNanos),
                field(json, "knownLeader").map(known -> {
                    if (known.isBoolean()) {
                        return known.booleanValue();
                    }
                    throw builder.wrong(line, "freshness.knownLeader: expected true or false, found " + known);
                }));
    }

    /** The value of a field; empty if it is missing or null. */
    private static Optional<JsonNode> field(ObjectNode json, String field) {
        return Optional.ofNullable(json.get(field)).filter(node -> !node.isNull());
    }
}
