/** Reads what templates in Go's language ask Consul, Nomad and Vault for. */
@NullMarked
package io.nonet.jobs.internal.template;

import org.jspecify.annotations.NullMarked;
