/** {@code nonet dashboard}: a live page of a cluster, with buttons to inject and heal faults. */
@NullMarked
package io.nonet.cli.internal.dashboard;

import org.jspecify.annotations.NullMarked;
