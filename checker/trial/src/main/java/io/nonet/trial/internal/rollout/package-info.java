/** The user's own text of the agents' files before and after a change, and how a running cluster gets it. */
@NullMarked
package io.nonet.trial.internal.rollout;

import org.jspecify.annotations.NullMarked;
