package io.nonet.digitalocean.internal.api;

import io.nonet.digitalocean.internal.api.Exchange.Call;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A failed API call: there was no answer, an error, or an unexpected answer. No message contains the token. */
public final class DigitalOceanException extends RuntimeException implements Judged {
    private static final long serialVersionUID = 1L;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int REQUEST_TIMEOUT = 408;
    private static final int CONFLICT = 409;
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERRORS = 500;

    /** Errors with status 422 are temporary if their message contains one of these. */
    private static final List<String> TEMPORARY = List.of("try again", "pending event");

    private final int status;
    private final boolean temporary;
    private final boolean uncertain;
    private final int retryAfterSeconds;

    private DigitalOceanException(
            Call call,
            String what,
            @Nullable Throwable cause,
            int status,
            boolean temporary,
            boolean uncertain,
            int retryAfterSeconds) {
        super("DigitalOcean: " + call + " " + what, cause);
        this.status = status;
        this.temporary = temporary;
        this.uncertain = uncertain;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    /** There was no complete answer. The API may have carried out the call, unless it was never sent. */
    static DigitalOceanException unanswered(Call call, IOException cause) {
        String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        boolean sent = !(cause instanceof ConnectException
                || cause instanceof UnknownHostException
                || cause instanceof NoRouteToHostException);
        String remedy = "\n  What to do: Check the connection to the API, and " + ApiAccess.URL + " if it is set.";
        return new DigitalOceanException(call, "got no answer: " + why + remedy, cause, 0, true, sent, 0);
    }

    /** The answer is an error. */
    static DigitalOceanException refused(Call call, Reply reply) {
        int status = reply.status();
        String reason = reply.reason();
        String lower = reason.toLowerCase(Locale.ROOT);
        // The API may have carried out the call before a server error or a time-out.
        boolean uncertain = status >= SERVER_ERRORS || status == REQUEST_TIMEOUT;
        boolean temporary = uncertain
                || status == TOO_MANY
                || (status == UNPROCESSABLE && TEMPORARY.stream().anyMatch(lower::contains));
        String what = "was answered " + status + ": " + reason + remedy(status);
        int retryAfter = reply.number("retry-after").orElse(0);
        return new DigitalOceanException(call, what, null, status, temporary, uncertain, retryAfter);
    }

    private static String remedy(int status) {
        return switch (status) {
            case UNAUTHORIZED ->
                "\n  What to do: The token in " + ApiAccess.TOKEN
                        + " is wrong, has expired or was revoked; create a new one and export it.";
            case FORBIDDEN -> "\n  What to do: The token in " + ApiAccess.TOKEN + " needs " + ApiAccess.SCOPES;
            case TOO_MANY ->
                "\n  What to do: Wait: a token is limited to 5000 calls an hour, shared by all programs that use it.";
            default -> "";
        };
    }

    /** The answer has a status of success, but not the expected content: it may be a proxy's page, or come from another API. */
    static DigitalOceanException unexpected(Call call, String expected, Reply reply) {
        String what = "was answered " + reply.status() + ": expected " + expected + ", found " + reply.reason()
                + "\n  What to do: Check " + ApiAccess.URL + " if it is set, and proxies on the way.";
        return new DigitalOceanException(call, what, null, reply.status(), true, true, 0);
    }

    /** Whether the same call may succeed later. */
    public boolean isTransient() {
        return temporary;
    }

    /** Whether the API may have carried out the call despite the failure. */
    public boolean mayHaveHappened() {
        return uncertain;
    }

    /** Whether the resource does not exist, or not yet. */
    public boolean isNotFound() {
        return status == NOT_FOUND;
    }

    /** Whether a VPC cannot be deleted because it has members: the API answers 403 or 409. */
    public boolean isInUse() {
        return status == FORBIDDEN || status == CONFLICT;
    }

    public boolean isUnauthorized() {
        return status == UNAUTHORIZED || status == FORBIDDEN;
    }

    /** How long the API asks to wait before the next call; zero if it does not say. */
    public Duration retryAfter() {
        return Duration.ofSeconds(retryAfterSeconds);
    }

    @Override
    public Verdict verdict() {
        return Verdict.UNSUPPORTED;
    }
}
