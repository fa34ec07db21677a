/** Controls machines over SSH: commands, files, tunnels and power. */
@NullMarked
package io.nonet.digitalocean.internal.ssh;

import org.jspecify.annotations.NullMarked;
