/** Suggests changes of a job file. Pure functions. */
@NullMarked
package io.nonet.trial.internal.advice;

import org.jspecify.annotations.NullMarked;
