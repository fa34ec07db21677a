/** Saves and restores the state of Consul, Nomad and Vault. */
@NullMarked
package io.nonet.cluster.internal.snapshot;

import org.jspecify.annotations.NullMarked;
