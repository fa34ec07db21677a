package io.nonet.scenarios.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a test leaves, the next one finds a cluster like a new one, and the same one if that is quick. */
class ResetIT {
    private static final ConfigurationFile OWN_SERVICE = ConfigurationFile.of(Agent.CONSUL, "own.hcl", """
        service { name = "of-the-files" }
        check {
          name = "of-the-node"
          ttl = "1h"
          status = "passing"
        }
        """);

    @Test
    void ofConsulAlone(@TempDir Path folder) {
        leaveEach(folder, consulAlone().configuration(OWN_SERVICE).build(), _ -> true);
    }

    @Test
    void ofConsulsAcls(@TempDir Path folder) {
        List<Litter> withoutAcls = Litter.suiting(consulAlone().build());
        leaveEach(folder, consulAlone().acl(true).build(), litter -> !withoutAcls.contains(litter));
    }

    private static Topology.Builder consulAlone() {
        return Topology.builder().nomad(false).connect(true);
    }

    @Test
    void ofNomad(@TempDir Path folder) {
        // Here the ACLs keep the service of the files out of the catalog.
        Topology topology = Topology.builder()
                .acl(true)
                .configuration(OWN_SERVICE)
                .group(NodeGroup.named("node").runs(Role.values()).hostVolume("data", "/srv/data"))
                .build();
        List<Litter> ofConsul =
                Litter.suiting(Topology.builder().nomad(false).acl(true).build());
        leaveEach(folder, topology, litter -> !ofConsul.contains(litter));
    }

    private static void leaveEach(Path folder, Topology topology, Predicate<Litter> wanted) {
        try (Sequence tests = new Sequence(folder, topology)) {
            Litter.suiting(topology).stream().filter(wanted).forEach(litter -> tests.leave(List.of(litter)));

            assertThat(tests.findings()).isEmpty();
        }
    }
}
