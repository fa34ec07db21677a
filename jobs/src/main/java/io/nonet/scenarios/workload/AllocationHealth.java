package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.Allocation;
import java.util.List;

/**
 * Whether an allocation is healthy by Nomad and Consul at one moment. Only {@link RunningJob#awaitHealthy} shows that it stays up.
 *
 * @param shortcomings the reasons why it is not healthy; empty if it is
 */
public record AllocationHealth(Allocation allocation, List<String> shortcomings) {
    public AllocationHealth {
        requireNonNull(allocation, "allocation");
        shortcomings = List.copyOf(shortcomings);
    }

    /** Whether the allocation runs, should run, and passes the checks of its services as far as {@code on_update} requires it. */
    public boolean isHealthy() {
        return shortcomings.isEmpty();
    }

    @Override
    public String toString() {
        return allocation.name() + " " + allocation.id() + " on " + allocation.nodeName() + ": "
                + (isHealthy() ? "healthy" : String.join(", ", shortcomings));
    }
}
