/** Runs the agents' own validation on a machine. It may change in any release. */
@NullMarked
package io.nonet.cluster.internal.validation;

import org.jspecify.annotations.NullMarked;
