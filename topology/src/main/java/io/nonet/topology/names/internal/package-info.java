/** The names and numbers that a topology may hold, such as hosts, capabilities and versions. */
@NullMarked
package io.nonet.topology.names.internal;

import org.jspecify.annotations.NullMarked;
