package io.nonet.cluster.internal;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.observe.RunFolder;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Saves the topology with which a cluster was launched in the folder of its recorded run, so that it can be launched again. */
public final class LaunchedTopology {
    private static final String FILE = "topology.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Saved(String name, String topology, List<ConfigurationFile> configuration) {}

    private LaunchedTopology() {}

    /** Saves it; {@code mask} removes the secrets from the text of each configuration file. */
    public static void write(RunFolder run, Topology topology, Addresses addresses, UnaryOperator<String> mask) {
        List<ConfigurationFile> files = topology.configuration().stream()
                .map(file -> new ConfigurationFile(file.agent(), file.roles(), file.name(), mask.apply(file.text())))
                .toList();
        Saved saved = new Saved(topology.name(), TopologyText.write(topology, addresses), files);
        run.attach(FILE, JSON.valueToTree(saved).toString());
    }

    /** With its configuration files, and the subnet and the versions that it got; empty if the run's folder has none that can be read. */
    public static Optional<Topology> read(Path run) {
        try {
            Saved saved = JSON.readValue(run.resolve(FILE).toFile(), Saved.class);
            return TopologyText.read(saved.name(), saved.topology(), List.of())
                    .map(topology -> NamedVersions.pinned(topology).toBuilder()
                            .configuration(saved.configuration().toArray(ConfigurationFile[]::new))
                            .build());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
