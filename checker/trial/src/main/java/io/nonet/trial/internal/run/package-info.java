/** Runs a trial: its options, its plan, its rounds and their control. Begin with {@link io.nonet.trial.internal.run.TrialRun}. */
@NullMarked
package io.nonet.trial.internal.run;

import org.jspecify.annotations.NullMarked;
