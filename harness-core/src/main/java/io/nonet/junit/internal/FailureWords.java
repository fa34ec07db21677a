package io.nonet.junit.internal;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/**
 * Rewords Awaitility's message for a time-out, which names lambdas and classes.
 *
 * <p>This has to read the text: tests build their own waits, and the exception has the alias, the limit and the last value in its message
 * only. No verdict and no field of a run depends on it. If Awaitility changes its words, users see them as they are.
 */
public final class FailureWords {
    /** What was awaited, for how long, and in some cases the last value or failed assertion. */
    private static final Pattern TIMED_OUT = Pattern.compile(
            "Condition with alias '(.+?)' didn't complete within (.+?) because "
                    + "(?:assertion condition defined as a \\w+ expression in \\S+ (?:that uses (?:\\S+, )*\\S+ )?(?!null\\.$)(.+)\\."
                    + "|.*?(?:for input of (?:<(.*)>|(.*))\\.)?)",
            Pattern.DOTALL);

    private FailureWords() {}

    /** What was awaited, for how long, and the last value; empty if the message has another form. */
    static Optional<String> reworded(ConditionTimeoutException failure) {
        Matcher timeout = TIMED_OUT.matcher(String.valueOf(failure.getMessage()));
        if (!timeout.matches()) {
            return Optional.empty();
        }
        String last = Stream.of(timeout.group(3), timeout.group(4), timeout.group(5))
                .filter(Objects::nonNull)
                .map(seen -> ": " + seen.strip())
                .findFirst()
                .orElse("");
        if (failure.getCause() instanceof TimeoutException) {
            last += "; the time ran out during a check";
        } else if (failure.getCause() != null) {
            last = ": " + reason(failure.getCause());
        }
        return Optional.of("timed out after " + timeout.group(2) + " waiting for " + timeout.group(1) + last);
    }

    /** The reason for a failure, in words. For a time-out: what was awaited, for how long, and the last value. */
    public static String reason(Throwable failure) {
        String message = failure.getMessage();
        if (message == null || message.isBlank()) {
            return failure.getClass().getName();
        }
        if (failure instanceof TimeoutException) {
            // JUnit's @Timeout keeps what its interrupt has caused.
            return Stream.of(failure.getSuppressed())
                    .filter(TerminalFailureException.class::isInstance)
                    .map(wait -> ": " + wait.getMessage())
                    .collect(Collectors.joining("", message.strip(), ""));
        }
        return failure instanceof ConditionTimeoutException timeout
                ? FailureWords.reworded(timeout).orElseGet(message::strip)
                : message.strip();
    }
}
