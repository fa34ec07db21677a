package io.nonet.cli.internal.command;

import io.nonet.cli.internal.host.ErrorKind;
import io.nonet.digitalocean.internal.UnavailableChoiceException;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.internal.KnownRuns.UnknownRunException;

/** The exit codes, and which one an exception leads to. An interrupted command ends with the JVM's 130. */
public final class ExitCode {
    public static final int OK = 0;
    /** The command worked, and the answer is no: not ready, failed. */
    public static final int FAILED = 1;
    /** The command worked, but proves nothing: a fault had no effect, or could not be injected. */
    public static final int INCONCLUSIVE = 2;
    /** Unsupported environment; the message says what to do. */
    public static final int UNUSABLE = 3;
    /** The command line is wrong, or a file named on it. */
    public static final int USAGE = 64;

    /** An error of Nonet itself. */
    public static final int INTERNAL = 70;

    private ExitCode() {}

    public static int of(Verdict verdict) {
        return switch (verdict) {
            case PASSED -> OK;
            case FAILED -> FAILED;
            case VACUOUS, INCONCLUSIVE -> INCONCLUSIVE;
            case UNSUPPORTED -> UNUSABLE;
        };
    }

    public static int of(Throwable failure) {
        if (failure instanceof UnavailableChoiceException || failure instanceof UnknownRunException) {
            return USAGE;
        }
        return switch (ErrorKind.of(failure)) {
            case WRONG_INPUT -> USAGE;
            case UNSUPPORTED -> UNUSABLE;
            case FAILED -> FAILED;
            case INCONCLUSIVE -> INCONCLUSIVE;
            case BUG -> INTERNAL;
        };
    }
}
