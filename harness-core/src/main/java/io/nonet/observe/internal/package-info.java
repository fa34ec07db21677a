/** The files and notes of a run that only Nonet's own modules use. */
@NullMarked
package io.nonet.observe.internal;

import org.jspecify.annotations.NullMarked;
