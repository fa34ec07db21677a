package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.internal.api.Pauses;
import java.time.Duration;

/** The pauses of launches; a pausing launch fails within a second after {@link #cancel}. */
final class CancellablePauses implements Pauses {
    private static final Duration SLICE = Duration.ofSeconds(1);

    private final Pauses pauses;
    private volatile boolean cancelled;

    CancellablePauses(Pauses pauses) {
        this.pauses = pauses;
    }

    void cancel() {
        cancelled = true;
    }

    void requireNotCancelled() {
        if (cancelled) {
            throw new EnvironmentUnusableException(
                    "The launch was cancelled.", "Nothing: its resources were removed, unless some are listed here.");
        }
    }

    @Override
    public long nanos() {
        return pauses.nanos();
    }

    @Override
    public void pause(Duration length) {
        requireNotCancelled();
        for (Duration left = length; left.compareTo(Duration.ZERO) > 0; left = left.minus(SLICE)) {
            pauses.pause(left.compareTo(SLICE) < 0 ? left : SLICE);
            requireNotCancelled();
        }
    }
}
