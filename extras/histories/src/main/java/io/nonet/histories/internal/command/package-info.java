/** The commands {@code nonet torture} and {@code nonet judge}. */
@NullMarked
package io.nonet.histories.internal.command;

import org.jspecify.annotations.NullMarked;
