package io.nonet.junit.internal;

import io.nonet.observe.Observation.TestEnded;
import io.nonet.observe.Redaction;
import io.nonet.observe.Verdict;
import io.nonet.support.internal.MessageText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * The exception with which a JUnit test has ended.
 *
 * @param testClass the class whose line is looked for
 */
public record TestFailure(String test, Class<?> testClass, Throwable thrown) {
    public static final String INTERRUPTED = "interrupted";

    /** Causes may form a cycle. */
    private static final int MOST_CAUSES = 10;

    /** The frames between a test and the build tool, which are the same for all tests. */
    private static final Pattern OF_THE_RUNNER = Pattern.compile(
            "\\s+(\\.\\.\\. \\d+ more|at (\\S*/)?(org\\.junit|org\\.apache\\.maven|(worker\\.)?org\\.gradle|com\\.intellij"
                    + "|jdk\\.internal\\.reflect|java\\.lang\\.reflect|java\\.util\\.stream|java\\.util\\.[\\w$]+\\.forEach).*)");
    /** A line of the run file has a limit, and an assertion may print a whole collection. */
    private static final int LONGEST_LINE = 2000;

    private static final int MOST_LINES = 200;

    /** Returns a failure that stands in place of the results that Nonet has not seen. */
    static TestFailure unseen() {
        return withoutResult(
                "Nonet has not seen how the tests on this cluster ended, so only your build's own report tells whether they passed."
                        + " For a verdict here, use @NonetTest, or stop a NonetCluster in @AfterAll.");
    }

    /** Returns a failure that stands in place of the results of tests that the end of the process has cut short. */
    public static TestFailure interrupted() {
        return withoutResult(INTERRUPTED);
    }

    private static TestFailure withoutResult(String reason) {
        return new TestFailure("the tests", Object.class, new NotPassed(Verdict.INCONCLUSIVE, reason));
    }

    /**
     * The failures that count for tests with one run. That is skipped only if all of them were. Without any result it does not pass.
     *
     * @param results empty for a test that has passed
     */
    public static List<TestFailure> ofOneRun(List<Optional<TestFailure>> results) {
        if (results.isEmpty()) {
            return List.of(unseen());
        }
        boolean areAllSkipped = results.stream()
                .allMatch(result -> result.filter(TestFailure::isAborted).isPresent());
        return results.stream()
                .flatMap(Optional::stream)
                .filter(failure -> areAllSkipped || !failure.isAborted())
                .toList();
    }

    public boolean isAborted() {
        return isAbort(thrown);
    }

    /** AssertJ throws the exception of JUnit 4 if that is on the class path, as it is with Testcontainers 1. */
    public static boolean isAbort(@Nullable Throwable thrown) {
        return thrown instanceof TestAbortedException
                || (thrown != null
                        && thrown.getClass()
                                .getName()
                                .matches("org\\.junit\\.(internal\\.)?AssumptionViolatedException"));
    }

    public TestEnded observation(Redaction redaction) {
        StringWriter whole = new StringWriter();
        thrown.printStackTrace(new PrintWriter(whole));
        String stackTrace = redaction
                .apply(whole.toString())
                .lines()
                .filter(OF_THE_RUNNER.asMatchPredicate().negate())
                .limit(MOST_LINES)
                .map(line -> MessageText.shortened(line, LONGEST_LINE))
                .collect(Collectors.joining("\n"));
        return new TestEnded(test, isAborted(), location(), stackTrace);
    }

    /** Returns where the test has failed. For a time-out, that is in the exception that it has suppressed. */
    private Optional<String> location() {
        Set<String> own = new HashSet<>();
        for (Class<?> type = testClass; type != null && type != Object.class; type = type.getSuperclass()) {
            own.add(type.getNestHost().getName());
        }
        return withCauses(thrown)
                .flatMap(one -> Arrays.stream(one.getStackTrace()))
                .filter(frame ->
                        own.contains(frame.getClassName().replaceFirst("\\$.*", "")) && frame.getLineNumber() > 0)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst();
    }

    /** An exception, those it suppressed, and their causes. The failure of another thread comes wrapped, often when that is closed. */
    public static Stream<Throwable> withCauses(Throwable failure) {
        return Stream.concat(Stream.of(failure), Arrays.stream(failure.getSuppressed()))
                .flatMap(first -> Stream.iterate(first, Objects::nonNull, Throwable::getCause)
                        .limit(MOST_CAUSES));
    }
}
