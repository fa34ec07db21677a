package io.nonet.topology.internal;

import java.util.Map;
import java.util.Optional;

/** Consul or Nomad of one version. It gets a folder with texts by their names, and says nothing if it accepts them. */
public interface AgentProgram {
    /** By {@code consul validate} or {@code nomad config validate}. */
    Optional<String> refusal(Map<String, String> files);

    /** For files with nothing but the blocks {@code plugin}, which only a client of Nomad reads when it starts. */
    Optional<String> refusalOfPlugins(Map<String, String> files);
}
