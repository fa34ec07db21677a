package io.nonet.jobs.internal.parse;

import io.nonet.jobs.internal.outline.OwnBuilds;
import io.nonet.jobs.internal.outline.Reading;
import io.nonet.scenarios.workload.JobFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A job file, and the way in which Nonet reads it. Immutable. */
public final class JobSource extends JobFile {
    private final Reading reading;

    private JobSource(
            JobFile file,
            String name,
            String text,
            Optional<Path> path,
            List<Path> variableFiles,
            OwnBuilds builds,
            Reading reading) {
        super(name, text, path, file.variables(), variableFiles, file.needs(), builds.artifacts(), builds.images());
        this.reading = reading;
    }

    private JobSource(JobFile file, Reading reading) {
        this(
                file,
                file.name(),
                file.hcl(),
                file.path(),
                file.variableFiles(),
                new OwnBuilds(file.artifacts(), file.images()),
                reading);
    }

    /** A file that a user has made is read in the usual way. */
    public static JobSource of(JobFile file) {
        return file instanceof JobSource source ? source : new JobSource(file, Reading.USUAL);
    }

    public Reading reading() {
        return reading;
    }

    public OwnBuilds builds() {
        return new OwnBuilds(artifacts(), images());
    }

    public JobFile withReading(Reading other) {
        return new JobSource(this, other);
    }

    /** A copy with another text, which finds the same files beside it. */
    public JobFile withText(String text) {
        return withFiles(name(), text, path(), variableFiles());
    }

    public JobFile withFiles(String name, String text, Optional<Path> path, List<Path> variableFiles) {
        return new JobSource(this, name, text, path, variableFiles, builds(), reading);
    }

    @Override
    protected JobFile changedTo(JobFile copy) {
        return new JobSource(copy, reading);
    }

    @Override
    protected List<Object> values() {
        return reading.equals(Reading.USUAL) ? super.values() : List.of(super.values(), reading);
    }

    /** A copy without the user's own artifacts and images. */
    public JobSource withoutBuilds() {
        return new JobSource(this, name(), hcl(), path(), variableFiles(), OwnBuilds.NONE, reading);
    }
}
