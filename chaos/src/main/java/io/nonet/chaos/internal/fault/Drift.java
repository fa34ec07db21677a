package io.nonet.chaos.internal.fault;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.ActiveFault;
import java.util.Optional;

/**
 * Tells whether a fault of a process, disk or machine has ended without being healed, for example because somebody started a machine that
 * was off. The fault is then still in the journal, but no longer in effect.
 *
 * @param lost whether the fault has ended; also false if the node could not be asked
 * @param unasked why the node could not be asked; empty if it was
 * @param reason why the fault counts as lost; empty if it does not, or if no more is known
 */
public record Drift(ActiveFault fault, String node, boolean lost, Optional<String> unasked, Optional<String> reason) {
    public Drift {
        requireNonNull(fault, "fault");
        requireNonNull(node, "node");
        requireNonNull(unasked, "unasked");
        requireNonNull(reason, "reason");
        if (lost && unasked.isPresent()) {
            throw new IllegalArgumentException(node + " was not asked, so it is not known to have lost " + fault.id());
        }
    }

    /** A drift without a reason. */
    public Drift(ActiveFault fault, String node, boolean lost, Optional<String> unasked) {
        this(fault, node, lost, unasked, Optional.empty());
    }
}
