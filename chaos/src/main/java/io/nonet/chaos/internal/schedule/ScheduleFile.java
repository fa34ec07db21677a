package io.nonet.chaos.internal.schedule;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.nonet.support.internal.FileErrors;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes schedules as JSON with the fields {@code schema}, {@code seed} and {@code entries}. Each entry has {@code at} and
 * {@code lasts} (ISO 8601 durations) and {@code fault}.
 */
public final class ScheduleFile {
    private static final String SCHEMA = "nonet-schedule/1";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .build();

    private ScheduleFile() {}

    /** A file of {@code --save} has its checksum in a comment. */
    @JsonIgnoreProperties("comment")
    private record Content(String schema, long seed, List<Schedule.Entry> entries) {}

    /** The JSON text of a schedule, with a line feed at its end. */
    public static String text(Schedule schedule) {
        Content content = new Content(SCHEMA, schedule.seed(), schedule.entries());
        return MAPPER.valueToTree(content).toPrettyString() + "\n";
    }

    /**
     * Parses the JSON text of a schedule.
     *
     * @param file its name, for messages
     * @throws ScheduleFileException if it is not a schedule; the message says where and why
     */
    public static Schedule parse(String file, String text) {
        try {
            @Nullable Content content = MAPPER.readValue(text, Content.class);
            if (content == null) {
                throw new ScheduleFileException(file, "expected an object, found null", null);
            }
            if (!content.schema().equals(SCHEMA)) {
                throw new ScheduleFileException(
                        file, "schema: expected " + SCHEMA + ", found " + content.schema(), null);
            }
            int missing = content.entries().indexOf(null);
            if (missing >= 0) {
                throw new ScheduleFileException(file, "entries[" + missing + "]: expected a fault, found null", null);
            }
            return new Schedule(content.seed(), content.entries());
        } catch (JsonProcessingException e) {
            throw new ScheduleFileException(file + place(e), firstLine(e), e);
        } catch (IllegalArgumentException | NullPointerException e) {
            throw new ScheduleFileException(file, String.valueOf(e.getMessage()), e);
        }
    }

    private static String firstLine(JsonProcessingException failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        String words = cause instanceof JsonProcessingException json
                ? FileErrors.reason(json)
                : String.valueOf(cause.getMessage());
        // Jackson's own words name its settings.
        return words.lines()
                .findFirst()
                .orElse("unknown error")
                .replaceFirst(
                        "^(?:Missing|Null value for) creator property '(\\w+)'.*", "expected the field $1, found none");
    }

    /** The line and the field, such as {@code :3 (entries[0].at)}; empty if they are unknown. */
    private static String place(JsonProcessingException failure) {
        String line =
                failure.getLocation() == null ? "" : ":" + failure.getLocation().getLineNr();
        if (!(failure instanceof JsonMappingException mapping)
                || mapping.getPath().isEmpty()) {
            return line;
        }
        String path = mapping.getPath().stream()
                .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                .collect(Collectors.joining());
        return line + " (" + path.substring(1) + ")";
    }
}
