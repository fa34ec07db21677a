package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.Origin;

/**
 * Facts that are about one block of a job file. A finding that a rule derives from them gets that block's line, unless it names another. A
 * finding gets its line, unless it names another.
 */
public interface Located {
    Origin origin();
}
