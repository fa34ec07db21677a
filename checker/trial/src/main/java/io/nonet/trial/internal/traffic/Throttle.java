package io.nonet.trial.internal.traffic;

import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.running.Sender.Client;
import io.nonet.scenarios.workload.Answered;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps a trial's own test requests from overloading the host. Senders skip some of their turns unless the current disturbance needs them
 * all, and skip more while the host is short of processor time. Thread-safe.
 */
final class Throttle {
    /** Four senders then still ask twelve times a second. */
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(320);

    private static final int MOST = 8;

    /** A crowded host makes the moment in which requests fail longer, but not by any factor. */
    private static final int MOST_IF_NEEDED = 2;

    /** Outside of graceful stops, what goes wrong lasts for seconds. */
    private static final int USUAL = 3;

    /** A control that takes this many times its work has shared a processor with two others. */
    private static final int CROWDED = 3;

    private volatile boolean isFullRateNeeded;
    private volatile double forTheHost = 1;

    /** @param isNeeded whether failures of a few milliseconds count, as when an instance stops before it is unlisted */
    void setFullRate(boolean isNeeded) {
        isFullRateNeeded = isNeeded;
    }

    /** Takes a measurement of the host. It gives way faster than it comes back, and one slow measurement changes little. */
    synchronized void saw(Relay.Work control) {
        boolean isCrowded = control.taken().compareTo(control.needed().multipliedBy(CROWDED)) > 0;
        forTheHost = Math.max(1, Math.min(MOST, forTheHost * (isCrowded ? 1.3 : 0.85)));
    }

    /** Returns n if senders with this pause take one of n turns. */
    int turns(Duration pause) {
        int wanted = isFullRateNeeded ? Math.min(MOST_IF_NEEDED, (int) forTheHost) : Math.max(USUAL, (int) forTheHost);
        return (int) Math.max(1, Math.min(wanted, LONGEST_PAUSE.dividedBy(pause)));
    }

    /** Throttles a client for all senders of one probe, which count their turns together. */
    Client apply(Client client, Duration pause) {
        AtomicLong turn = new AtomicLong();
        return new Client() {
            @Override
            public Answered request(long startNanos) {
                return client.request(startNanos);
            }

            @Override
            public String operation() {
                return client.operation();
            }

            @Override
            public boolean takesTurn() {
                return turn.getAndIncrement() % turns(pause) == 0;
            }
        };
    }
}
