package io.nonet.topology.internal;

import java.util.Map;
import java.util.Optional;

/**
 * The {@code consul} or {@code nomad} program of one version, used to validate configuration. It is given files by name, and returns no
 * message if it accepts them.
 */
public interface AgentProgram {
    /** By {@code consul validate} or {@code nomad config validate}. */
    Optional<String> refusal(Map<String, String> files);

    /** For files with nothing but the blocks {@code plugin}, which only a client of Nomad reads when it starts. */
    Optional<String> refusalOfPlugins(Map<String, String> files);
}
