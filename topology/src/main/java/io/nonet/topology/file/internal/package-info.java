/** The strict reader of YAML, for topologies and for the other parts of their file. */
@NullMarked
package io.nonet.topology.file.internal;

import org.jspecify.annotations.NullMarked;
