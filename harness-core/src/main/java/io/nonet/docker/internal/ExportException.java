package io.nonet.docker.internal;

/** This host's engine has an image, but does not give all of it. */
public final class ExportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExportException(String problem) {
        super(problem);
    }
}
