package io.nonet.topology.profiles.internal;

import io.nonet.support.internal.Implementations;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.nio.file.Path;
import java.util.List;

/** Makes a topology of the folder with a user's own agents' files, as {@code --like} does. The module nonet-agent-files implements it. */
public interface FolderReader {
    /**
     * The cluster that the files in a folder describe.
     *
     * @param name of the folder, for messages and reports
     * @param values for its templates; each is {@code NAME=VALUE}, or {@code KIND:NAME=VALUE} for one kind of machine
     * @throws TopologyException if they cannot be read, are too many, or are not those of one cluster
     */
    Topology read(Path folder, String name, List<String> values);

    static FolderReader installed() {
        return Implementations.of(FolderReader.class, "nonet-agent-files");
    }
}
