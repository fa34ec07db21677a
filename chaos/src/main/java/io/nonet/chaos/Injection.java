package io.nonet.chaos;

import java.time.Duration;

/**
 * An injected fault. {@link #close} heals it, so a try-with-resources block heals it even if a test fails or is interrupted.
 *
 * <p>Thread-safe.
 */
public interface Injection extends AutoCloseable {
    /** The fault's id, such as {@code f1}, by which other processes can heal it. */
    String id();

    Fault fault();

    /** The time just before its injection, in nanoseconds of the timeline; it was in place a little later. */
    long orderedAt();

    /** Whether the cluster still lists this fault: nobody has healed it, in any process. */
    boolean isActive();

    /**
     * Waits until the fault's effect is verified; returns how, in a sentence.
     *
     * @throws VacuousFaultException if no effect is seen in time; the message says what still works
     */
    String awaitEffect();

    /**
     * Heals this fault and leaves all others in place. Safe to repeat. If another process has healed it, or it has ended by itself after
     * {@link #awaitEffect}, this is logged and recorded: a test may have checked less than it seems.
     *
     * @throws FaultException if it cannot be healed; it then stays in the list of active faults
     */
    void heal();

    /**
     * Waits until it is verified that the fault is gone; returns how, in a sentence.
     *
     * @throws FaultException if it is not gone in time; the message says what does not work
     */
    String awaitHealed();

    /**
     * Checks, after {@link #heal}, that a {@link ServiceFault} has hit a call other than those of its proof. Does nothing for other faults.
     *
     * @throws VacuousFaultException if not
     */
    void requireMetTraffic();

    /**
     * Waits until the cluster is {@linkplain io.nonet.cluster.internal.running.ReadinessCheck ready} again, including the votes of all servers. Use it when no
     * other fault is active. The result is recorded as a check. If the cluster does not {@linkplain io.nonet.cluster.internal.running.ReadinessCheck#heal heal by
     * itself} and a repair by Nonet makes it ready, the run has a warning instead.
     *
     * @return how long it took
     * @throws io.nonet.cluster.NotReadyException if it is not ready within the limit
     */
    Duration awaitHealthy(Duration limit);

    /**
     * Heals it, and waits until what it has hit works again. It does not wait while other faults are active, which may keep that from
     * working.
     */
    @Override
    void close();
}
