/** Which cluster the jobs get: the one that the user chooses, and what the jobs need on top of it. */
@NullMarked
package io.nonet.pipeline.internal.cluster;

import org.jspecify.annotations.NullMarked;
