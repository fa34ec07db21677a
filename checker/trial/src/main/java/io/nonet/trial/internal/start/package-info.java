/** Why an instance does not start, by pure rules over what was seen of it. Start with {@link io.nonet.trial.internal.start.StartRules}. */
@NullMarked
package io.nonet.trial.internal.start;

import org.jspecify.annotations.NullMarked;
