/** What happened in one round of a trial, as immutable values that the run keeps. */
@NullMarked
package io.nonet.trial.internal.round;

import org.jspecify.annotations.NullMarked;
