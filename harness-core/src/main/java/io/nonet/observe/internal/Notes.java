package io.nonet.observe.internal;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import java.util.Collection;
import java.util.List;

/** What stands beside a verdict. Each note has a {@link FindingType}, which says whether it is a premise, the scope or a gap. */
public final class Notes {
    private Notes() {}

    /** The verdict that stands beside these notes: a gap allows no pass. */
    public static Verdict verdict(Verdict found, Collection<Finding> notes) {
        return found == Verdict.PASSED && notes.stream().anyMatch(Notes::isGap) ? Verdict.INCONCLUSIVE : found;
    }

    public static boolean isGap(Finding note) {
        return FindingType.gravityOf(note).isGap();
    }

    /** Records a note that belongs to no disturbance, as a warning of the run. */
    public static void add(Timeline timeline, FindingType type, String text) {
        timeline.record(Step.warning(text).withId(type.id()));
    }

    /** Records something on the way that no verdict rests on. */
    public static void incident(Timeline timeline, String text) {
        add(timeline, FindingType.INCIDENT, text);
    }

    /** Records something that the verdict does not speak of. */
    public static void notCovered(Timeline timeline, String text) {
        add(timeline, FindingType.NOT_COVERED, text);
    }

    /** Those since this moment of the timeline. A warning without a type is one of the cluster, and so an incident. */
    public static List<Finding> since(Timeline timeline, long nanos) {
        return timeline.snapshot().between(nanos, Long.MAX_VALUE).values(Step.class).stream()
                .filter(Step::isWarning)
                .map(step -> step.id()
                        .flatMap(FindingType::of)
                        .orElse(FindingType.INCIDENT)
                        .finding(step.description()))
                .distinct()
                .toList();
    }
}
