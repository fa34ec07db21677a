/** How Nonet reads the instances of a service, for trials and for {@code nonet forward}. */
@NullMarked
package io.nonet.jobs.internal.discovery;

import org.jspecify.annotations.NullMarked;
