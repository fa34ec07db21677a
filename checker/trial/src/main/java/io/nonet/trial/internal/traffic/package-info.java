/** Sends requests to the jobs' services: directly, through the mesh, or through a load balancer. */
@NullMarked
package io.nonet.trial.internal.traffic;

import org.jspecify.annotations.NullMarked;
