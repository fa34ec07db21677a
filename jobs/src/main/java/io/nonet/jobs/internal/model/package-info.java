/** A job as immutable values, each with the place of its block. Begin with {@link io.nonet.jobs.internal.model.JobModel}. */
@NullMarked
package io.nonet.jobs.internal.model;

import org.jspecify.annotations.NullMarked;
