/** The components that nodes run. Nonet's modules share them, and they may change in any release. */
@NullMarked
package io.nonet.topology.internal;

import org.jspecify.annotations.NullMarked;
