/** The parts of {@link io.nonet.reports.model} that only Nonet's own modules use. */
@NullMarked
package io.nonet.reports.model.internal;

import org.jspecify.annotations.NullMarked;
