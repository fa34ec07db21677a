/** Finds the agents' files in a repository, and fills in their templates as far as it has the values. It executes nothing. */
@NullMarked
package io.nonet.agentfiles.internal.template;

import org.jspecify.annotations.NullMarked;
