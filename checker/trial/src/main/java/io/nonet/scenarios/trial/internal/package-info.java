/** The parts of {@link io.nonet.scenarios.trial} that only Nonet's own modules use. */
@NullMarked
package io.nonet.scenarios.trial.internal;

import org.jspecify.annotations.NullMarked;
