package io.nonet.docker.internal;

/** The host's Docker engine has an image, but cannot export all of it. */
public final class ExportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExportException(String problem) {
        super(problem);
    }
}
