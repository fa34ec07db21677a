package io.nonet.cli.internal.record;

import io.nonet.observe.Observation.CommandCalled.Argument;
import io.nonet.observe.Observation.CommandCalled.Invocation;
import java.nio.file.Path;
import java.util.List;

/** The names of the steps by which a record keeps a job, and from which an export writes it. */
public final class JobCalls {
    public static final String COMPLETES = "runBatchJob";

    public static final String FAILS = "runFailingJob";

    /** A job that gets healthy after its canaries are promoted. */
    public static final String PROMOTED = "promoteServiceJob";

    /** A file or a folder of an option. */
    public static final String READS = "readForJobs";

    /** A periodic or parameterized job. */
    public static final String RUNS = "registerJob";

    /** A job that gets healthy. */
    public static final String STAYS = "runServiceJob";

    private JobCalls() {}

    /** What the record has for one file, under one of these names. */
    public static List<Invocation> invocation(String name, String file) {
        return List.of(new Invocation(name, List.of(new Argument(Path.class.getName(), file, List.of()))));
    }
}
