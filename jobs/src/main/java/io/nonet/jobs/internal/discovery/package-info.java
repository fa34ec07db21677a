/** How Nonet reads the instances of a service in Consul and in Nomad. */
@NullMarked
package io.nonet.jobs.internal.discovery;

import org.jspecify.annotations.NullMarked;
