/** The parts of {@link io.nonet.chaos.link} that only Nonet's own modules use. */
@NullMarked
package io.nonet.chaos.link.internal;

import org.jspecify.annotations.NullMarked;
