package io.nonet.trial.internal.round;

import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The HTTP requests, given by the user, that write a numbered test record to a service and read it back. They let Nonet detect lost data.
 *
 * @param write has {@link #NUMBER}, unless its answer names the record
 * @param read has the number, or a part of that answer. With neither it lists all records
 */
public record RecordRequests(ServiceRequest write, ServiceRequest read) {
    public static final String NUMBER = "{n}";

    /** The body of the write's answer, a field of its JSON, or its header {@code Location}. */
    public static final Pattern FROM_ANSWER = Pattern.compile("\\{(?:answer((?:\\.[\\w-]+)*)|location)}");

    private static final Pattern ARROW = Pattern.compile("\\s->\\s+(?=[A-Z]+\\s+[/{])");

    /** @throws JobFileException if the two cannot tell one record from another */
    public RecordRequests {
        if (write.method().matches("GET|HEAD")) {
            throw wrong("a request that writes before the arrow, found " + write.method());
        }
        if (read.service().isPresent() || has(FROM_ANSWER, write)) {
            throw wrong("the service before the first request, and {answer} or {location} only in the second");
        }
        if (!(write.path() + write.body()).contains(NUMBER)
                && (!has(FROM_ANSWER, read) || (read.path() + read.body()).contains(NUMBER))) {
            throw wrong("{n} in the request that writes, or else only {answer} or {location} in the one that reads");
        }
    }

    /** The texts before and after the arrow. */
    public static List<String> split(String text) {
        List<MatchResult> arrows = ARROW.matcher(text).results().toList();
        if (arrows.isEmpty()) {
            throw wrong("two requests with -> between them");
        }
        MatchResult last = arrows.getLast();
        // A location is a whole path.
        return List.of(
                text.substring(0, last.start()),
                text.substring(last.end()).replaceFirst("^(\\w+\\s+)(?=\\{location})", "$1/"));
    }

    /**
     * Parses {@code [SERVICE] METHOD /PATH [BODY] -> METHOD /PATH [BODY]}.
     *
     * @param parser reads one request
     * @throws JobFileException if the text has another form
     */
    public static RecordRequests parse(String text, Function<String, ServiceRequest> parser) {
        List<ServiceRequest> both = new ArrayList<>();
        for (String part : split(text)) {
            try {
                both.add(parser.apply(part));
            } catch (JobFileException e) {
                throw new JobFileException(String.valueOf(e.getMessage()).replace("--request:", "--records:"));
            }
        }
        return new RecordRequests(both.get(0), both.get(1));
    }

    private static boolean has(Pattern placeholder, ServiceRequest request) {
        return placeholder.matcher(request.path() + request.body()).find();
    }

    private static JobFileException wrong(String expected) {
        return new JobFileException(
                "--records: expected " + expected + ". An example is 'PUT /files/{n} hello -> GET /files/{n}'.");
    }

    /** Whether one read answers with all records. */
    public boolean readsAll() {
        return !(read.path() + read.body()).contains(NUMBER) && !has(FROM_ANSWER, read);
    }

    /** Leaves out their bodies, which may be secret. */
    @Override
    public String toString() {
        return write + " -> " + read;
    }
}
