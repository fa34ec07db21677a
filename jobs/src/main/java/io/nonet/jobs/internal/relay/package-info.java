/** The one way from this computer to the services of jobs. */
@NullMarked
package io.nonet.jobs.internal.relay;

import org.jspecify.annotations.NullMarked;
