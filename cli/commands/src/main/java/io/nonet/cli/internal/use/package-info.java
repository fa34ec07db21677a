/**
 * Commands that show a cluster or connect programs to it: {@code nonet status}, {@code nonet env}, {@code nonet exec} and the like.
 *
 * <p>{@code ClientVariables} names all variables that lead {@code consul}, {@code nomad} and {@code vault} somewhere. {@code nonet env}
 * and {@code --check} unset them all, and set those of {@code TargetAgents}. An agent that is missing gets an address where nothing can
 * listen. If {@code nonet env} does not succeed, even before Java has started, the script {@code nonet} prints a script that disconnects
 * the shell and fails. That script also starts Java in UTF-8, and {@code UserShell} gives the user's own commands their locale back.
 */
@NullMarked
package io.nonet.cli.internal.use;

import org.jspecify.annotations.NullMarked;
