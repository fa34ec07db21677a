package io.nonet.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.InterruptWatch;
import io.nonet.client.internal.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import nonet.internal.okhttp3.Call;
import nonet.internal.okhttp3.Response;

/** A streaming answer, read line by line until one side ends it. One thread reads and closes; any thread may cancel. */
public final class LineStream implements AutoCloseable {

    private static final int EXCERPT_LIMIT = 200;

    private final ApiCallName name;
    private final Duration silence;
    private final Call call;
    private final Response response;
    private final BufferedReader lines;
    private final AnsweringAgent respondent;

    LineStream(ApiCallName name, Duration silence, Call call, Response response, AnsweringAgent respondent) {
        this.name = name;
        this.silence = silence;
        this.call = call;
        this.response = response;
        this.respondent = respondent;
        this.lines = new BufferedReader(response.body().charStream());
    }

    /**
     * Waits for the next line; empty if the agent has ended the stream.
     *
     * @throws ApiUnreachableException when the connection is cut, stays silent for too long, or the stream is cancelled
     */
    public Optional<String> next() {
        InterruptWatch watch = new InterruptWatch(call::cancel);
        try (watch) {
            return Optional.ofNullable(lines.readLine());
        } catch (IOException failure) {
            throw new ApiUnreachableException(name, "got no further data", silence, failure);
        }
    }

    /**
     * Checks that a line has all fields of a type.
     *
     * @throws UnexpectedAnswerException if it lacks {@linkplain UnexpectedAnswerException#missingFields fields}
     */
    public void requireFields(JsonNode line, Class<?> type) {
        respondent.requireNoneMissing(name, RequiredFields.OF_RECORDS.missingIn(line, Json.MAPPER.constructType(type)));
    }

    /** The exception to throw for a line that is not what was {@code expected}. */
    public UnexpectedAnswerException unexpected(String expected, String line, Throwable cause) {
        String found = line.substring(0, Math.min(EXCERPT_LIMIT, line.length()));
        return new UnexpectedAnswerException(name, expected, found, cause);
    }

    /** Closes the connection, from any thread; a waiting {@link #next} fails at once. */
    public void cancel() {
        call.cancel();
    }

    /** Closes the connection and frees its resources; for the reading thread. */
    @Override
    public void close() {
        call.cancel();
        response.close();
    }
}
