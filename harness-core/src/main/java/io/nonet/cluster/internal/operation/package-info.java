/** What the harness and an operator's procedures know of each other. */
@NullMarked
package io.nonet.cluster.internal.operation;

import org.jspecify.annotations.NullMarked;
