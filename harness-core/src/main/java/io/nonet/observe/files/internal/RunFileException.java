package io.nonet.observe.files.internal;

import io.nonet.support.internal.VisibleText;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A run's file or folder cannot be written, or its content is invalid. The message says which file, and why. */
public final class RunFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RunFileException(Path file, String problem, @Nullable Throwable cause) {
        this(file, 0, problem, cause);
    }

    public RunFileException(Path file, int line, String problem, @Nullable Throwable cause) {
        super(file + (line == 0 ? "" : ", line " + line) + ": " + VisibleText.of(problem), cause);
    }
}
