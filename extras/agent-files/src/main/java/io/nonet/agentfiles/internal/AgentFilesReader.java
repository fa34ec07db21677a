package io.nonet.agentfiles.internal;

import io.nonet.agentfiles.internal.derive.DerivedCluster;
import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.agentfiles.internal.template.AgentTexts;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.FolderReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Makes a topology of the user's own agents' files. The agents get the user's behaviour, and no address or secret of the files is kept. */
public final class AgentFilesReader implements FolderReader {
    @Override
    public Topology read(Path folder, String name, List<String> values) {
        return ofTexts(name, AgentFolder.read(folder, name), values);
    }

    /**
     * Like {@link #read}, for files that were read before.
     *
     * @param texts the files, by their paths below the folder, such as {@code edge/nomad.d/client.hcl}
     */
    public static Topology ofTexts(String folder, Map<String, String> texts, List<String> values) {
        FolderMessages remarks = new FolderMessages();
        DerivedCluster derived = DerivedCluster.of(folder, AgentTexts.in(texts, values, remarks), remarks);
        return Topology.builder()
                .nodes(derived.nodes())
                .consul(derived.nodes().getFirst().runs(Agent.CONSUL))
                .datacenter(derived.datacenter())
                .region(derived.region())
                .drivers(derived.drivers())
                .acl(derived.acl())
                .connect(derived.connect())
                .vault(derived.vault())
                .build()
                .withLike(derived.profiles(), derived.raftMultiplier());
    }
}
