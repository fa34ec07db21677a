package io.nonet.client;

import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;

/** The errors of calls, for tests that would otherwise have to wait for them. */
public final class TestingErrors {
    private TestingErrors() {}

    public static ApiUnreachableException timeOut(Duration limit) {
        return new ApiUnreachableException(
                new ApiCallName("GET", URI.create("https://127.0.0.1"), "/"),
                "got no answer",
                limit,
                new InterruptedIOException("timeout"));
    }
}
