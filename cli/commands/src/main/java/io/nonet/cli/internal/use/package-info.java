/** Commands that show a cluster or connect programs to it: {@code nonet status}, {@code nonet env}, {@code nonet exec} and the like. */
@NullMarked
package io.nonet.cli.internal.use;

import org.jspecify.annotations.NullMarked;
