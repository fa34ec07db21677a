/** Writes files that only their owner can read. */
@NullMarked
package io.nonet.observe.files.internal;

import org.jspecify.annotations.NullMarked;
