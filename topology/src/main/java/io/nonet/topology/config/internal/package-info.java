/** The parts of {@link io.nonet.topology.config} that only Nonet's own modules use. */
@NullMarked
package io.nonet.topology.config.internal;

import org.jspecify.annotations.NullMarked;
