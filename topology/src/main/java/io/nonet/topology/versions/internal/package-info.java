/** What differs between the versions of Consul, Nomad and Vault. */
@NullMarked
package io.nonet.topology.versions.internal;

import org.jspecify.annotations.NullMarked;
