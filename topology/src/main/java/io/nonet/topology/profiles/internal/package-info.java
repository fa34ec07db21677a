/** What a topology keeps of the user's own agents' files, once they are read. */
@NullMarked
package io.nonet.topology.profiles.internal;

import org.jspecify.annotations.NullMarked;
