/** The command {@code nonet try}. */
@NullMarked
package io.nonet.cli.internal.trial;

import org.jspecify.annotations.NullMarked;
