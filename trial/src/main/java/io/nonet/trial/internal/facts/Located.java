package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.Origin;

/** Facts about a block of a job file. A finding gets its line, unless it names another. */
public interface Located {
    Origin origin();
}
