/** Finds what agents with the user's own settings would refuse of a job. */
@NullMarked
package io.nonet.jobs.internal.refusals;

import org.jspecify.annotations.NullMarked;
