/**
 * A job as immutable values, each with the place of its block. Begin with {@link io.nonet.jobs.internal.model.JobModel}.
 *
 * <p>Nomad's own command parses a job file, so Nonet has no parser of HCL's values. Only the readers in this package know Nomad's names
 * of fields, and changes go through a {@code JobEditor}. A part that may hold a secret is {@code Hidden}, so it is neither printed nor
 * saved.
 */
@NullMarked
package io.nonet.jobs.internal.model;

import org.jspecify.annotations.NullMarked;
