/** Reads which calls to the outside the packet filters of a cluster have refused. */
@NullMarked
package io.nonet.cluster.internal.egress;

import org.jspecify.annotations.NullMarked;
