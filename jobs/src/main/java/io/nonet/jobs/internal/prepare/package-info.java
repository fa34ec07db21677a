/** Adapts a job to a cluster, and gives the cluster what the job needs. */
@NullMarked
package io.nonet.jobs.internal.prepare;

import org.jspecify.annotations.NullMarked;
