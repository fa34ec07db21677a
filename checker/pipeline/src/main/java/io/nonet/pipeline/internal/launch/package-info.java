/** The step that runs trials: on which clusters, in which order, and how they are recorded. */
@NullMarked
package io.nonet.pipeline.internal.launch;

import org.jspecify.annotations.NullMarked;
