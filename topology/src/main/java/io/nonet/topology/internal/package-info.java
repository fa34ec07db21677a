/**
 * The components that nodes run. Nonet's modules share them, and they may change in any release.
 *
 * <p>The component {@code Egress} writes the packet filter by which a task reaches only its cluster, and {@code RefusedCalls} reads what
 * that has refused. Downloads get out by the group of their process: a script on a node puts {@code $FETCH} before such a command. A
 * client's Docker engine is in that group, so its API is behind {@code engine-proxy.pl}, which replaces the log drivers and volumes that
 * lead outside. {@code EngineSubstitutes}, in {@code jobs/}, tells the user of that.
 */
@NullMarked
package io.nonet.topology.internal;

import org.jspecify.annotations.NullMarked;
