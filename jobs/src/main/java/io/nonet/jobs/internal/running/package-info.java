/** Submits a job, waits for it, and sends it traffic. */
@NullMarked
package io.nonet.jobs.internal.running;

import org.jspecify.annotations.NullMarked;
