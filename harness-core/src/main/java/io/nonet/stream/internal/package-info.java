/** The one protocol by which Nonet runs commands on a machine and carries connections to and from it, over any stream that stays open. */
@NullMarked
package io.nonet.stream.internal;

import org.jspecify.annotations.NullMarked;
