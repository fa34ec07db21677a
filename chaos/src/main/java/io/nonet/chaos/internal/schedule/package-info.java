/** Schedules of faults: generated from a seed, run on a cluster, and shrunk to the smallest one that still fails. */
@NullMarked
package io.nonet.chaos.internal.schedule;

import org.jspecify.annotations.NullMarked;
