/** Writes the first {@code nonet.yaml} of a repository. */
@NullMarked
package io.nonet.pipeline.internal.init;

import org.jspecify.annotations.NullMarked;
