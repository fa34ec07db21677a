package io.nonet.chaos.internal.fault;

import io.nonet.chaos.UnsupportedFaultException;
import java.util.Optional;

/**
 * Injects one fault into a cluster, verifies ("proves") its effect, and heals it. {@code Injection} calls the methods in this order. Each
 * injection has its own object, which may remember what it measured before the fault.
 *
 * <p>A check that fails, or a wait that exceeds its time limit, throws a {@code FaultException}. Exceptions of machines and links are
 * passed on.
 */
abstract class Mechanism {
    /** The fault's id, such as {@code f1}; empty until the fault is in the journal. */
    String id = "";

    /**
     * Checks that the cluster supports the fault. Changes nothing.
     *
     * @throws UnsupportedFaultException if it does not
     */
    abstract void checkApplies();

    /** Checks that the target works now. Otherwise a target that does not work later would prove nothing. */
    abstract void checkBefore();

    abstract void inject();

    /**
     * Whether the fault has ended although nobody healed it.
     *
     * @throws io.nonet.cluster.MachineException if a node cannot be asked
     */
    abstract boolean isLost();

    /** Once {@link #isLost} was true: where and why, if that is known. */
    Optional<String> whyLost() {
        return Optional.empty();
    }

    /** Removes the fault. Safe to repeat, and after an injection that failed halfway. */
    abstract void heal();

    /** Waits until the fault's effect is seen; returns what was seen, in a sentence. */
    abstract String awaitEffect();

    /** Waits until everything works as without the fault; returns what was seen, in a sentence. */
    abstract String awaitHealed();

    /** Once it is healed: why the fault showed nothing, although it was in place. */
    Optional<String> vacuity() {
        return Optional.empty();
    }
}
