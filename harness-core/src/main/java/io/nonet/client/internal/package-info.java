/** What the Consul and Nomad clients share with each other only; may change in any release. */
@NullMarked
package io.nonet.client.internal;

import org.jspecify.annotations.NullMarked;
