/** Turns bare Debian machines into those of nodes, with the content of the machine image. */
@NullMarked
package io.nonet.digitalocean.internal.setup;

import org.jspecify.annotations.NullMarked;
