/** Renders the files that turn a bare machine into a node: agent configuration, certificates, links, packet filter. */
@NullMarked
package io.nonet.topology.config.internal;

import org.jspecify.annotations.NullMarked;
