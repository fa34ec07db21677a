/** Helpers that Nonet's modules share. They may change in any release. */
@NullMarked
package io.nonet.cluster.internal;

import org.jspecify.annotations.NullMarked;
