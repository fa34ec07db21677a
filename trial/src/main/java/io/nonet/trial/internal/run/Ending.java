package io.nonet.trial.internal.run;

import io.nonet.observe.Verdict;

/** The verdict of a trial that only starts its jobs, or could not go on, and why. */
public record Ending(Verdict verdict, String reason) {}
