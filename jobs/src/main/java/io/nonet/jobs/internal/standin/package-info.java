/** Runs stand-ins in place of the tasks of a job. Not part of the API. */
@NullMarked
package io.nonet.jobs.internal.standin;

import org.jspecify.annotations.NullMarked;
