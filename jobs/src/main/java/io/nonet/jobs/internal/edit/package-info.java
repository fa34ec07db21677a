/** Reads the statements of a job file, and rewrites it for an older Nomad. Not part of the API. */
@NullMarked
package io.nonet.jobs.internal.edit;

import org.jspecify.annotations.NullMarked;
