/** Removes what a test has left in a cluster. */
@NullMarked
package io.nonet.cluster.internal.reset;

import org.jspecify.annotations.NullMarked;
