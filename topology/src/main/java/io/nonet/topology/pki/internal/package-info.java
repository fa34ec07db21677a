/** The parts of {@link io.nonet.topology.pki} that only Nonet's own modules use. */
@NullMarked
package io.nonet.topology.pki.internal;

import org.jspecify.annotations.NullMarked;
