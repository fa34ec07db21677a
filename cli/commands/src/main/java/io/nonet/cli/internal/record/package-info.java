/** Records the commands that work on a kept cluster, and saves what the cluster remembers, in the run of its launch. */
@NullMarked
package io.nonet.cli.internal.record;

import org.jspecify.annotations.NullMarked;
