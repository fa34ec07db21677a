package io.nonet.jobs.internal.prepare;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.MeshNeeds;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.config.internal.MachineFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives Consul the configuration entries and intentions that a job needs. */
final class MeshSetUp {
    private MeshSetUp() {}

    static void setUp(MeshNeeds mesh, Cluster cluster, Machines machines) {
        // Consul refuses an entry that comes before one that it depends on.
        List<String> left = mesh.entries().keySet().stream().sorted().toList();
        while (!left.isEmpty()) {
            Map<String, String> refused = new TreeMap<>();
            left.forEach(file ->
                    write(mesh, cluster, machines, file).ifPresent(why -> refused.put(file, file + ": " + why)));
            if (refused.size() == left.size()) {
                throw new JobFileException(
                        "Consul refuses a configuration entry. " + String.join("\n", refused.values()));
            }
            left = List.copyOf(refused.keySet());
        }
        mesh.intentions()
                .forEach(one -> cluster.consul().connect().putIntention(one.source(), one.destination(), one.allows()));
    }

    private static Optional<String> write(MeshNeeds mesh, Cluster cluster, Machines machines, String file) {
        Machine server = machines.of(cluster.topology().consulServers().get(0));
        String path = "/run/nonet-entry";
        server.write(List.of(new MachineFile(path, requireNonNull(mesh.entries().get(file)), 0600)));
        ExecResult result =
                server.exec(Polling.SOON, List.of("sh", "-c", "trap 'rm $0' EXIT; consul config write $0", path));
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(result.stderr().strip());
    }
}
