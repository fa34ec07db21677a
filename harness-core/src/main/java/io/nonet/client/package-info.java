/** HTTP: downloads, and what the Consul and Nomad clients share, such as mutual TLS, exceptions and types. */
@NullMarked
package io.nonet.client;

import org.jspecify.annotations.NullMarked;
