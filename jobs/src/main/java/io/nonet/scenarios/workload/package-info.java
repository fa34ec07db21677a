/** Runs jobs from their files, watches them in Nomad and Consul, and sends requests to their services. */
@NullMarked
package io.nonet.scenarios.workload;

import org.jspecify.annotations.NullMarked;
