package io.nonet.trial.internal.traffic;

import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.util.List;

/** A set of test clients that send the same request to a service until they are closed. Safe for use by several threads. */
interface Sender extends AutoCloseable {
    /** Returns the requests that have ended. */
    List<Answered> requests();

    /** The moment of the timeline before which all requests have ended. */
    long answeredUntil();

    @Override
    void close();

    /** Clients that each wait for their answer before they ask again. */
    static Sender of(ServiceTraffic traffic) {
        return new Sender() {
            @Override
            public List<Answered> requests() {
                return traffic.requests();
            }

            @Override
            public long answeredUntil() {
                return traffic.answeredUntil();
            }

            @Override
            public void close() {
                traffic.close();
            }
        };
    }
}
