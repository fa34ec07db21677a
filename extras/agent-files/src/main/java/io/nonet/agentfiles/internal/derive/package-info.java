/** Derives the nodes and their behaviour from the texts of the agents' files. */
@NullMarked
package io.nonet.agentfiles.internal.derive;

import org.jspecify.annotations.NullMarked;
