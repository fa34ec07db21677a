package io.nonet.digitalocean.internal;

import io.nonet.topology.NodeSpec;

/**
 * The droplet of a node.
 *
 * @param publicAddress used by the operator
 * @param privateAddress used by the other nodes
 */
public record NodeDroplet(NodeSpec node, long id, String publicAddress, String privateAddress) {}
