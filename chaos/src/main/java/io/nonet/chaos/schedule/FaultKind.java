package io.nonet.chaos.schedule;

import io.nonet.chaos.Fault;

/**
 * The earlier list of the kinds of faults. New kinds are not added here.
 *
 * @deprecated use {@link Fault.Kind}, which has the same names
 */
@Deprecated
public enum FaultKind {
    PARTITION,
    LATENCY,
    LOSS,
    KILL,
    STOP,
    PAUSE,
    RESTART,
    BANDWIDTH,
    DISK_FULL,
    DISK_STALL,
    MACHINE_DOWN,
    TOO_MANY_OPEN_FILES,
    CPU_STARVATION;

    /** The name, as in {@link Fault#kind()}. */
    public String label() {
        return kind().label();
    }

    Fault.Kind kind() {
        return Fault.Kind.valueOf(name());
    }
}
