package io.nonet.jobs.internal.values;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A part of a job that may hold a secret, such as a task's environment. It is neither printed nor saved, so a job that was read back from a
 * run does not have it.
 */
public final class Hidden<T> {
    private final @Nullable T value;

    private Hidden(@Nullable T value) {
        this.value = value;
    }

    public static <T> Hidden<T> of(T value) {
        return new Hidden<>(value);
    }

    /** What is left of it in a run. */
    public static <T> Hidden<T> absent() {
        return new Hidden<>(null);
    }

    /**
     * Returns its value.
     *
     * @throws IllegalStateException if it is {@link #absent}
     */
    public T get() {
        if (value == null) {
            throw new IllegalStateException("Runs do not keep this part of a job, so no verdict may depend on it");
        }
        return value;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Hidden<?> hidden && Objects.equals(value, hidden.value);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(value);
    }

    @Override
    public String toString() {
        return "[hidden]";
    }
}
