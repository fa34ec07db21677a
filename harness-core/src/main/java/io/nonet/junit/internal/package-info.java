/** The parts of {@link io.nonet.junit} that only Nonet's own modules use. */
@NullMarked
package io.nonet.junit.internal;

import org.jspecify.annotations.NullMarked;
