package io.nonet.jobs.internal.model;

import java.util.List;

/** The block {@code vault} of a task, or the one that it inherits. A text that the file leaves out is empty. */
public record VaultBlock(Origin origin, List<String> policies, String role, String namespace, String cluster) {
    public VaultBlock {
        policies = List.copyOf(policies);
    }
}
