/** Reads and writes the settings of an agent's configuration file. */
@NullMarked
package io.nonet.topology.settings.internal;

import org.jspecify.annotations.NullMarked;
