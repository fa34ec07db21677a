package io.nonet.pipeline.internal.read;

import io.nonet.cli.internal.host.Host;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.git.OldFiles;
import java.util.List;

/** The jobs that one {@code nonet try} tests: either files on the command line, or entries of {@code nonet.yaml}. */
public sealed interface JobList permits LooseFiles, Repository {
    /** The paths of the jobs start in its folder. */
    Host host();

    List<JobEntry> jobs();

    /**
     * Reads the files and settings of one of the jobs.
     *
     * @throws Refusal if that is the job's end. Any other exception ends the run
     */
    ReadJob read(JobEntry entry, OldFiles git);

    /** The words of {@code nonet try} that repeat a job's trial on this cluster, without values that may be secret. */
    List<String> words(ReadJob job, Topology launched);
}
