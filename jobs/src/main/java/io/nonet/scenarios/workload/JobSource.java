package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.outline.Reading;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Gives Nonet's own modules what the API does not show of a {@link JobFile}: where its text comes from, how it is read, and why it is refused. */
public final class JobSource {
    private JobSource() {}

    public static Reading reading(JobFile file) {
        return file.reading;
    }

    public static JobFile withReading(JobFile file, Reading reading) {
        return new JobFile(
                file.name(), file.hcl(), file.path(), file.variables(), file.variableFiles(), file.needs(), reading);
    }

    public static Obstacle obstacle(JobFileException refusal) {
        return refusal.obstacle();
    }

    public static JobFileException refusal(Obstacle obstacle) {
        return new JobFileException(obstacle);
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
