package io.nonet.observe.internal;

import java.nio.file.Path;

/** Writes the page of a run. The module {@code reports} provides this service, since it builds on this one. */
public interface PageWriter {
    /** Returns the page, which is beside the run file. */
    Path write(Path runFile);
}
