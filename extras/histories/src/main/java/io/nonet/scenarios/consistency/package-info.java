/** Checks what Consul promises about consistency against what clients saw during faults. */
@NullMarked
package io.nonet.scenarios.consistency;

import org.jspecify.annotations.NullMarked;
