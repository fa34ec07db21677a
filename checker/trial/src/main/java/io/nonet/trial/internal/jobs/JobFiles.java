package io.nonet.trial.internal.jobs;

import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.JobNeeds.Registry;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Prepares several job files, so that they can run together on one cluster. */
final class JobFiles {
    private JobFiles() {}

    /** Gives each file the host volumes of all, and only the first their registry: the clients restart whenever they get one. */
    static List<AdaptedJob> configuringClientsOnce(List<AdaptedJob> jobs) {
        List<JobFile> files = jobs.stream().map(AdaptedJob::file).toList();
        Map<String, Path> volumes = new HashMap<>();
        files.forEach(file -> volumes.putAll(file.needs().hostVolumes()));
        Registry none = JobNeeds.NONE.registry();
        Registry registry = files.stream()
                .map(file -> file.needs().registry())
                .filter(given -> !given.equals(none))
                .findFirst()
                .orElse(none);
        return IntStream.range(0, files.size())
                .mapToObj(i -> with(jobs.get(i), volumes, i == 0 ? registry : none))
                .toList();
    }

    private static AdaptedJob with(AdaptedJob job, Map<String, Path> volumes, Registry registry) {
        JobNeeds own = job.file().needs();
        JobFile file = job.file()
                .withNeeds(new JobNeeds(
                        own.consulKeys(),
                        own.nomadVariables(),
                        volumes,
                        registry,
                        own.dispatch(),
                        own.sharing(),
                        own.standIns(),
                        own.vault(),
                        own.mesh()));
        return new AdaptedJob(
                file, job.spec(), job.substitutes(), job.unset(), job.model(), job.written(), job.newerNeeds());
    }
}
