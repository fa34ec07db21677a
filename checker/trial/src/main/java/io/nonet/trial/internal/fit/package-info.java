/** Finds a cluster on which jobs can be placed as they are. */
@NullMarked
package io.nonet.trial.internal.fit;

import org.jspecify.annotations.NullMarked;
