package io.nonet.reports.model;

import io.nonet.reports.model.internal.Words;
import java.util.OptionalInt;

/**
 * A command that the user has run on a cluster that {@code nonet up} left running, with its time and its exit code.
 *
 * @param fromNanos since the run began
 * @param toNanos without an exit code, the time of the last thing that it recorded
 * @param line as for a shell; shortened if it is long; untrusted text
 * @param exitCode empty if it was interrupted or killed, or still runs
 */
public record TypedCommand(long fromNanos, long toNanos, String line, OptionalInt exitCode) {
    private static final int MAX_LENGTH = 600;

    public TypedCommand {
        line = Words.shortened(line, MAX_LENGTH);
    }

    public boolean failed() {
        return exitCode.orElse(0) != 0;
    }

    public String result() {
        return exitCode.isPresent() ? "exit code " + exitCode.getAsInt() : "interrupted or still running";
    }

    public String describe() {
        return "nonet " + line + ": " + result();
    }

    Lane.Bar bar() {
        Lane.Tone tone = failed() ? Lane.Tone.FAILED : exitCode.isPresent() ? Lane.Tone.DONE : Lane.Tone.UNPROVED;
        return new Lane.Bar(fromNanos, toNanos, tone, line, describe());
    }
}
