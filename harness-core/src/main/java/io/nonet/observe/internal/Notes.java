package io.nonet.observe.internal;

import io.nonet.observe.Finding;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import java.util.List;

/** Records the warnings that stand beside the verdict of a run, each with its {@link NoteType}. */
public final class Notes {
    private Notes() {}

    public static void add(Timeline timeline, NoteType type, String text) {
        timeline.record(Step.warning(text).withId(type.id()));
    }

    /** Records something on the way that no verdict rests on. */
    public static void incident(Timeline timeline, String text) {
        add(timeline, NoteType.INCIDENT, text);
    }

    /** Records something that the verdict does not speak of. */
    public static void notCovered(Timeline timeline, String text) {
        add(timeline, NoteType.NOT_COVERED, text);
    }

    /** Returns the notes since this moment of the timeline. A warning without a type is one of the cluster, and so an incident. */
    public static List<Finding> since(Timeline timeline, long nanos) {
        return timeline.snapshot().between(nanos, Long.MAX_VALUE).values(Step.class).stream()
                .filter(Step::isWarning)
                .map(step -> NoteType.of(step.id().orElse("")).note(step.description()))
                .distinct()
                .toList();
    }
}
