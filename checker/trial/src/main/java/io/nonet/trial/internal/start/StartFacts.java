package io.nonet.trial.internal.start;

import io.nonet.jobs.internal.health.StartBlocker;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.start.StartCause.Certainty;
import java.util.List;
import java.util.Optional;

/**
 * An allocation that does not become healthy, with the causes that were found, and whether these mean that it never will.
 *
 * @param causes at least one, the most telling first
 */
public record StartFacts(StartRecord start, List<StartCause> causes) {
    public StartFacts {
        causes = List.copyOf(causes);
    }

    /** Empty if nothing explains the instance. */
    public static Optional<StartFacts> of(StartRecord start) {
        List<StartCause> causes = StartRules.causes(start);
        return causes.isEmpty() ? Optional.empty() : Optional.of(new StartFacts(start, causes));
    }

    public StartCause cause() {
        return causes.get(0);
    }

    public boolean isOnlyWaiting() {
        return cause().certainty() == Certainty.WAITING;
    }

    /** Whether nothing has moved since an earlier look. A task that runs and still writes its log may be in the middle of its start. */
    public boolean continues(StartFacts earlier) {
        return cause().key().equals(earlier.cause().key())
                && (cause().times() > 0 || start.log(cause().task()).equals(earlier.start.log(cause().task())));
    }

    /**
     * Empty if every start may look like this.
     *
     * @param hasOtherGroups whether the trial has any, which this one may need
     */
    public Optional<StartBlocker> blocker(boolean hasOtherGroups) {
        boolean isRepeated = cause().times() > 1;
        boolean isAlone = isAlone(hasOtherGroups);
        return switch (cause().certainty()) {
            case PERMANENT_FAILURE -> onlyIf(isRepeated, StartBlocker.FINAL);
            case FAILURE ->
                onlyIf(isRepeated, isAlone ? StartBlocker.REPEATED_FAILURE : StartBlocker.FAILURE_AMONG_OTHERS);
            case FAILED_CALL ->
                onlyIf(isRepeated && isAlone && start.group().count() == 1, StartBlocker.REPEATED_FAILURE);
            case MISMATCH -> onlyIf(!start.isWorking(), StartBlocker.MISMATCH);
            case LIKELY_MISMATCH -> onlyIf(!start.isWorking(), StartBlocker.LIKELY_MISMATCH);
            case POSSIBLE_MISMATCH, WAITING -> Optional.empty();
        };
    }

    private static Optional<StartBlocker> onlyIf(boolean holds, StartBlocker blocker) {
        return holds ? Optional.of(blocker) : Optional.empty();
    }

    private boolean isAlone(boolean hasOtherGroups) {
        return !hasOtherGroups
                && start.group().block().tasks().stream()
                        .map(TaskBlock::name)
                        .allMatch(task -> task.equals(cause().task()) || !start.runs(task))
                && start.group().block().proxies().isEmpty();
    }

    /** Whether a busy host may be why the start has failed. It holds up no task that is idle, unless a timer has run out before. */
    public boolean mayBeSlowness() {
        if (isOnlyWaiting()) {
            return start.isWorking() || !Deadlines.causes(start).isEmpty();
        }
        return cause().times() == 0 && start.isWorking();
    }

    /** Whether this instance alone shows that a failed start is the job's: it has failed twice, or it idles and does not fit its check. */
    public boolean blamesTheJob() {
        return !isOnlyWaiting() && cause().times() != 1 && !mayBeSlowness();
    }
}
