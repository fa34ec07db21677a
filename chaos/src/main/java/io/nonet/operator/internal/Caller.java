package io.nonet.operator.internal;

import io.nonet.chaos.Injections;
import java.util.function.Supplier;

/** The callbacks that a command adds to its listener of an operator, so that it can clean up if a signal ends its process. */
public interface Caller {
    /** Runs work that the end of the process must not leave half done. */
    default <T> T indivisibly(Supplier<T> work) {
        return work.get();
    }

    /** Gets faults that are in place and not yet proved, within {@link #indivisibly}. */
    default void injected(Injections faults) {}

    /** Whether the image of another version may be built. */
    default boolean mayBuild() {
        return true;
    }
}
