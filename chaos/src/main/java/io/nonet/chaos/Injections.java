package io.nonet.chaos;

import java.util.List;
import java.util.Map;

/**
 * Several injected faults whose effects are verified together, and which are healed together. Each method does for all what that of
 * {@link Injection} does for one. If it fails for one, it still handles the others, and then throws. Thread-safe.
 */
public interface Injections extends AutoCloseable {
    /** Returns the proofs, in the order of the faults. */
    Map<Injection, String> awaitEffect();

    void heal();

    /** Returns the proofs, in the order of the faults. */
    Map<Injection, String> awaitHealed();

    @Override
    void close();

    /** The injections, in the order of their faults. */
    List<Injection> each();
}
