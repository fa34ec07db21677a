package io.nonet.cli.internal.use;

import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Puts the first writes of a load on a timeline, so that the cluster's report shows when they failed. */
record RecordedWrites(Timeline timeline, Agent agent, LongConsumer write) implements LongConsumer {
    private static final int MOST = 20_000;

    @Override
    public void accept(long number) {
        long start = timeline.nanos();
        try {
            write.accept(number);
        } catch (RuntimeException e) {
            String reason = WriteLoad.reason(e);
            record(number, start, reason.equals(WriteLoad.REFUSED) ? Outcome.FAIL : Outcome.INFO, Optional.of(reason));
            throw e;
        }
        record(number, start, Outcome.OK, Optional.empty());
    }

    private void record(long number, long start, Outcome outcome, Optional<String> error) {
        if (number < MOST) {

            timeline.record(new Request(
                    "load",
                    "write",
                    agent.servers().label(),
                    Optional.empty(),
                    Optional.empty(),
                    outcome,
                    start,
                    timeline.since(start),
                    error));
        } else if (number == MOST) {
            timeline.record(Step.warning("the record has only the first " + MOST + " writes of a load"));
        }
    }
}
