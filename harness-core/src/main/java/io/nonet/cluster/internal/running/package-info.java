/** A running cluster and its parts, which ask and change its agents. */
@NullMarked
package io.nonet.cluster.internal.running;

import org.jspecify.annotations.NullMarked;
