/** What the pipeline needs from the computer, and from the program that runs it. */
@NullMarked
package io.nonet.pipeline.internal.host;

import org.jspecify.annotations.NullMarked;
