/** Finds the values that a user gives for a job, so that they can be hidden. Not part of the API: it may change in any release. */
@NullMarked
package io.nonet.jobs.internal.values;

import org.jspecify.annotations.NullMarked;
