/** Shared by all commands of {@code nonet}: options, the terminal, exit codes, and the handling of Ctrl-C. */
@NullMarked
package io.nonet.cli.internal.command;

import org.jspecify.annotations.NullMarked;
