/**
 * Judges check whether a history keeps its guarantees, within a budget of time and memory.
 *
 * <p>{@link io.nonet.histories.internal.judge.Judge} is the entry point, with a judge for each model. Only registers need a search: {@code
 * RegisterJudge} calls {@code LinearizabilitySearch}, which remembers in {@code VisitedStates} where it has been.
 */
@NullMarked
package io.nonet.histories.internal.judge;

import org.jspecify.annotations.NullMarked;
