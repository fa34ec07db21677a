/**
 * Network faults: partitions, latency, loss and others, applied to the links between nodes.
 *
 * <p>{@link io.nonet.chaos.link.LinkFault} describes a fault, {@link io.nonet.chaos.link.internal.LinkControl} applies and removes it, and
 * {@link io.nonet.chaos.link.internal.LinkProof} verifies both.
 */
@NullMarked
package io.nonet.chaos.link;

import org.jspecify.annotations.NullMarked;
