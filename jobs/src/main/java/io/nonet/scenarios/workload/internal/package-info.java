/** The parts of {@link io.nonet.scenarios.workload} that only Nonet's own modules use. */
@NullMarked
package io.nonet.scenarios.workload.internal;

import org.jspecify.annotations.NullMarked;
