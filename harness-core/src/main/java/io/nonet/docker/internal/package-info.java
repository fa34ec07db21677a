/** Runs the machines of clusters as containers of a Docker engine. */
@NullMarked
package io.nonet.docker.internal;

import org.jspecify.annotations.NullMarked;
