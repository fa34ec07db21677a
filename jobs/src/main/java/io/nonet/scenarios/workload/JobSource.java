package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.outline.Reading;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Gets and changes where the text of a {@link JobFile} comes from, and how it is read. For Nonet's own modules only. */
public final class JobSource {
    private JobSource() {}

    public static Reading reading(JobFile file) {
        return file.reading;
    }

    public static JobFile withReading(JobFile file, Reading reading) {
        return new JobFile(
                file.name(), file.hcl(), file.path(), file.variables(), file.variableFiles(), file.needs(), reading);
    }

    public static JobFile withText(JobFile file, String text) {
        return withFiles(file, file.name(), text, file.path(), file.variableFiles());
    }

    /** A copy that stands for other files, with the same values and needs. */
    public static JobFile withFiles(
            JobFile file, String name, String text, Optional<Path> path, List<Path> variableFiles) {
        return new JobFile(name, text, path, file.variables(), variableFiles, file.needs(), file.reading);
    }
}
