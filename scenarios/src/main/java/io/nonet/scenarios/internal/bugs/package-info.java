/** Public bugs of Consul and Nomad, each as a test that fails on the versions that have it. */
@NullMarked
package io.nonet.scenarios.internal.bugs;

import org.jspecify.annotations.NullMarked;
