package io.nonet.pipeline.internal.read;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.request.JobSettings;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.git.OldFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads what {@code --from} names: a file, a folder, or else a revision. */
record OldVersion(Host host, Frontend frontend, OldFiles git) {
    /**
     * None without that key.
     *
     * @param files the new versions
     * @throws JobFileException if there is no such thing, or the revision lacks one of the files
     */
    List<JobFile> read(Settings settings, List<JobFile> files) {

        String from = settings.text(TrialKeys.FROM).orElse(null);
        if (from == null) {
            return List.of();
        }
        Path path = settings.path(TrialKeys.FROM, from);
        if (from.isBlank()
                || (!path.equals(JobPaths.INPUT) && !Files.exists(host.folder().resolve(path)))) {
            return git.inRevision(from, files);
        }
        return JobPaths.expand(host.folder(), List.of(path)).stream()
                .map(file -> JobSettings.apply(settings, JobPaths.read(host.folder(), file, frontend)))
                // What the user has built is the new version.
                .<JobFile>map(file -> JobSource.of(file).withoutBuilds())
                .toList();
    }
}
