package io.nonet.chaos.internal.fault;

import static io.nonet.observe.Observation.Fault.ENDED_EARLY;

import io.nonet.chaos.ActiveFault;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import java.util.Optional;

/** Records the stages of a fault on the timeline. */
final class FaultRecords {

    private FaultRecords() {}

    static void record(Timeline timeline, ActiveFault active, FaultStage stage, String detail) {
        Optional<Boolean> endedEarly =
                stage == FaultStage.HEALED ? Optional.of(detail.startsWith(ENDED_EARLY)) : Optional.empty();

        timeline.record(new Observation.Fault(
                label(active),
                active.fault().kind(),
                active.fault().targets(),
                stage,
                Optional.of(detail),
                Optional.of(AffectedParts.of(active.fault())),
                endedEarly,
                stage == FaultStage.INJECTED
                        ? Optional.of(
                                FaultJson.MAPPER.valueToTree(active.fault()).toString())
                        : Optional.empty()));
    }

    /** Returns its id in the run, such as {@code f1 kill}. */
    static String label(ActiveFault active) {
        return active.id() + " " + active.fault().kind();
    }
}
