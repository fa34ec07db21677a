/** The command {@code nonet try}. */
@NullMarked
package io.nonet.cli.trial;

import org.jspecify.annotations.NullMarked;
