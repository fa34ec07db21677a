/** {@code nonet up}: launches a cluster that stays, and starts the user's jobs in it. */
@NullMarked
package io.nonet.cli.internal.up;

import org.jspecify.annotations.NullMarked;
