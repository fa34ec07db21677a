package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Advice;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One reason why an allocation does not become healthy, with how certain it is and what to do about it.
 *
 * @param task whose log tells more
 * @param origin the block to look at
 * @param remedy what to do, where no lines can say it
 * @param times how often the task has failed in this way in this instance
 */
public record StartCause(
        FindingType type,
        Certainty certainty,
        String task,
        Origin origin,
        String text,
        Optional<String> remedy,
        List<Advice> changes,
        int times) {
    private static final int HALF_A_QUOTE = 130;

    /** What it takes until a cause shows that the instance will never start. The surest come first. */
    public enum Certainty {
        /** A failure that no restart mends. Any two count. */
        PERMANENT_FAILURE,
        /** One that a restart may mend, so the same instance must fail twice. */
        FAILURE,
        /** The file does not fit what the task does, and waiting is unlikely to change that. */
        MISMATCH,
        /**
         * The file probably does not fit the task, but some programs pass through this state, such as a database that sets itself up on the
         * loopback address.
         */
        LIKELY_MISMATCH,
        /** A failure that may end when another task is up, or follow from the mistake of another. */
        FAILED_CALL,
        /** It may be a mistake or a step of the start. Only the time limit tells. */
        POSSIBLE_MISMATCH,
        /** Every slow start looks like this. */
        WAITING
    }

    StartCause(FindingType type, Certainty certainty, String task, Origin origin, String text) {
        this(type, certainty, task, origin, text, Optional.empty(), List.of(), 0);
    }

    StartCause withRemedy(String words) {
        return new StartCause(type, certainty, task, origin, text, Optional.of(words), changes, times);
    }

    StartCause withChange(Advice change) {
        List<Advice> all = Stream.concat(changes.stream(), Stream.of(change)).toList();
        return new StartCause(type, certainty, task, origin, text, remedy, all, times);
    }

    StartCause repeated(int count) {
        return new StartCause(type, certainty, task, origin, text, remedy, changes, count);
    }

    /** Returns a copy for a task that runs again, and may succeed this time. */
    StartCause whileRetrying() {
        return new StartCause(type, Certainty.WAITING, task, origin, text, remedy, changes, times);
    }

    /** Returns its text, and what to do, in sentences. */
    public String withItsFix() {
        return Stream.of(Stream.of(text), remedy.stream(), changes.stream().map(Advice::why))
                .flatMap(part -> part)
                .collect(Collectors.joining(" "));
    }

    /** Equal for the same cause in another instance, or on another cluster. */
    public List<Object> key() {
        return List.of(type, certainty, task, origin);
    }

    /** Leaves out the middle of a long text, since a wrapped error ends with its root. */
    static String quote(String text) {
        return MessageText.withoutMiddle(MessageText.oneLine(text), HALF_A_QUOTE, HALF_A_QUOTE);
    }
}
