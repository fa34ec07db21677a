package io.nonet.jobs.internal.parse;

import io.nonet.scenarios.workload.JobFile;
import io.nonet.support.internal.Resources;

/** The job files in this artifact. */
public final class ShippedJobFiles {
    private ShippedJobFiles() {}

    /** One of them by its name, such as {@code web} for {@code jobs/web.nomad}. */
    public static JobFile read(String job) {
        String name = "jobs/" + job + ".nomad";
        return new JobFile(name, Resources.text(JobFile.class, "/" + name));
    }
}
