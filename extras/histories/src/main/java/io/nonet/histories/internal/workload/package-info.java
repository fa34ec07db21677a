/** Clients that work on a cluster during faults. All their calls are recorded, so that the history can be judged. */
@NullMarked
package io.nonet.histories.internal.workload;

import org.jspecify.annotations.NullMarked;
