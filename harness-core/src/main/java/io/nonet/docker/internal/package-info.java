/** Images of this host's engine, and their way to the engines of machines. It may change in any release. */
@NullMarked
package io.nonet.docker.internal;

import org.jspecify.annotations.NullMarked;
