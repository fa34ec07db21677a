package io.nonet.histories.internal.judge;

import io.nonet.histories.internal.judge.LinearizabilitySearch.Step;
import java.util.ArrayList;
import java.util.List;

/** Tries every order of a few steps, with and without the optional ones. */
final class BruteForce {
    private BruteForce() {}

    static boolean linearizable(int state, List<Step> steps) {
        if (steps.stream().noneMatch(Step::required)) {
            return true;
        }
        for (Step step : steps) {
            boolean first = steps.stream().noneMatch(other -> other.completed() < step.invoked());
            if (first && (step.isBlindWrite() || step.oldValue() == state)) {
                List<Step> others = new ArrayList<>(steps);
                others.remove(step);
                if (linearizable(step.isRead() ? state : step.newValue(), others)) {
                    return true;
                }
            }
        }
        return false;
    }
}
