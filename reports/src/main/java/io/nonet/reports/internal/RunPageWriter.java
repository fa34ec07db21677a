package io.nonet.reports.internal;

import io.nonet.observe.internal.PageWriter;
import io.nonet.reports.RunIndex;
import io.nonet.reports.model.RunReader;
import java.nio.file.Path;

/** Writes the page of a failed test for the JUnit extension, which finds this class as a service. */
public final class RunPageWriter implements PageWriter {
    @Override
    public Path write(Path runFile) {
        return RunIndex.writePage(runFile, RunReader.read(runFile));
    }
}
