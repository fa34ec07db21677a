/** Turns the results of all rounds into the problems of a trial, worst first. */
@NullMarked
package io.nonet.trial.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
