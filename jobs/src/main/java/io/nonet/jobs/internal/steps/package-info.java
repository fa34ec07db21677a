/** Steps and watches that the scenarios and the checker share. */
@NullMarked
package io.nonet.jobs.internal.steps;

import org.jspecify.annotations.NullMarked;
