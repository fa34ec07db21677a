/** Decides whether a job has stayed up for long enough to be called healthy. */
@NullMarked
package io.nonet.jobs.internal.health;

import org.jspecify.annotations.NullMarked;
