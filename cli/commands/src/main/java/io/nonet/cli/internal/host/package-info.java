/** The host on which a command runs: its folder, its shell, its signals and its reports. */
@NullMarked
package io.nonet.cli.internal.host;

import org.jspecify.annotations.NullMarked;
