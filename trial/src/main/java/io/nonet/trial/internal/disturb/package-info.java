/** The disturbances, each a {@link io.nonet.trial.internal.disturb.Disturber}, and the stage on which they act. */
@NullMarked
package io.nonet.trial.internal.disturb;

import org.jspecify.annotations.NullMarked;
