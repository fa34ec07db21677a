/** Starts the jobs of a trial on one cluster, and waits for them. */
@NullMarked
package io.nonet.trial.internal.jobs;

import org.jspecify.annotations.NullMarked;
