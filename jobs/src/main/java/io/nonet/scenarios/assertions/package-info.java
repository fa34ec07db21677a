/** AssertJ assertions on clusters, jobs and their traffic, for the shipped scenarios and your own tests. */
@NullMarked
package io.nonet.scenarios.assertions;

import org.jspecify.annotations.NullMarked;
