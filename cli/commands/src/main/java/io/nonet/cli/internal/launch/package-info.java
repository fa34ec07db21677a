/** The launch of clusters, and the commands that list, stop and remove them, such as {@code nonet down}. */
@NullMarked
package io.nonet.cli.internal.launch;

import org.jspecify.annotations.NullMarked;
