/** The options of commands that are also keys of {@code nonet.yaml}, and the topology that they choose. */
@NullMarked
package io.nonet.cli.internal.settings;

import org.jspecify.annotations.NullMarked;
