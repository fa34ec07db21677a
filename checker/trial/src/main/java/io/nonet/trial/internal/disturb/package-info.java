/** The disturbances, each a {@link io.nonet.trial.internal.disturb.DisturbanceAction}, and the context in which they run. */
@NullMarked
package io.nonet.trial.internal.disturb;

import org.jspecify.annotations.NullMarked;
