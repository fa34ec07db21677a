package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Owner;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Says when the droplets of one launch (a run) must be deleted: at their expiry, when the owning process ends, or when the budget is spent,
 * whichever comes first.
 *
 * @param project the folder that contains {@code .nonet/}; absolute
 * @param owner empty if the run outlives the process that launched it
 * @param fingerprint {@linkplain io.nonet.digitalocean.internal.api.ApiAccess#fingerprint of} a token for the run's account; empty if unknown
 */
record RunEnd(
        RunId run, Path project, Instant expires, Optional<Owner> owner, Optional<Budget> budget, String fingerprint) {
    /** Why the run must end now, as the end of a sentence; empty if it may go on. Connects to nothing. */
    Optional<String> due(Instant now) {
        if (!expires.isAfter(now)) {
            return Optional.of("it has expired");
        }
        if (owner.isPresent() && !owner.get().isAlive()) {
            return Optional.of("process " + owner.get().process() + ", which launched it, has ended");
        }
        return isBudgetUsedUp() ? Optional.of("its build has used up its nonet.budget") : Optional.empty();
    }

    private boolean isBudgetUsedUp() {
        try {
            return budget.isPresent() && budget.get().isUsedUp();
        } catch (EnvironmentUnusableException unreadable) {
            // The run expires when it alone has used up the budget.
            return false;
        }
    }

    /** What is stored beside an owner: its {@linkplain Owner#mark mark} if it is this process, else nothing. */
    static String markOf(Owner owner) {
        return owner.equals(Owner.current()) ? Owner.mark() : "";
    }

    /** A stored owner. One in another container counts as running, even if that has this host's name. */
    static Owner seenFromHere(Owner owner, String mark) {
        return mark.isEmpty() || owner.isAlive() || Owner.hasEnded(mark)
                ? owner
                : new Owner("elsewhere", owner.process(), owner.startedMillis());
    }

    RunEnd withOwner(Optional<Owner> other) {
        return new RunEnd(run, project, expires, other, budget, fingerprint);
    }
}
