/** Launches clusters, and finds those that exist. */
@NullMarked
package io.nonet.cluster.internal.launch;

import org.jspecify.annotations.NullMarked;
