package io.nonet.cluster;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A cluster cannot be launched or reached in this environment, for example because there is no container engine, no image, no
 * disk space, or the name is in use.
 *
 * <p>The message says what is wrong and what to do. The command line exits with code 3.
 */
public final class EnvironmentUnusableException extends RuntimeException implements Judged {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    public EnvironmentUnusableException(String problem, String remedy) {
        this(problem, remedy, null);
    }

    public EnvironmentUnusableException(String problem, String remedy, @Nullable Throwable cause) {
        super(requireNonNull(problem) + "\n  What to do: " + requireNonNull(remedy), cause);
        this.problem = problem;
        this.remedy = remedy;
    }

    /**
     * Says that a file cannot be created or written.
     *
     * @param action what failed, as it follows "Cannot", such as {@code write ca.pem}
     */
    public static EnvironmentUnusableException unwritable(String action, IOException cause) {
        return new EnvironmentUnusableException(
                "Cannot " + action + ": " + FileErrors.reason(cause),
                "Check the free disk space and who owns the folder.",
                cause);
    }

    /** Says that a file or folder cannot be removed. */
    public static EnvironmentUnusableException unremovable(Path path, IOException cause) {
        return new EnvironmentUnusableException(
                "Cannot remove " + path + ": " + FileErrors.reason(cause), "Remove it by hand.", cause);
    }

    @Override
    public Verdict verdict() {
        return Verdict.UNSUPPORTED;
    }

    /** What is wrong, without the remedy. */
    public String problem() {
        return problem;
    }

    /** What to do about it, in one or two sentences. */
    public String remedy() {
        return remedy;
    }
}
