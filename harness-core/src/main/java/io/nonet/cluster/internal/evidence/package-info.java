/** Reads the state and the logs of a cluster after a failure. */
@NullMarked
package io.nonet.cluster.internal.evidence;

import org.jspecify.annotations.NullMarked;
