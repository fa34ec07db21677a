/** Reads the folder of {@code --like}. */
@NullMarked
package io.nonet.agentfiles.internal;

import org.jspecify.annotations.NullMarked;
