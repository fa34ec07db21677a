package io.nonet.jobs.internal.prepare;

import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.junit.Story;
import io.nonet.observe.Observation;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Gives clients Nomad's driver {@code java} once a job needs it: the runtime would slow down each launch, and each task of {@code exec}. */
final class JavaDriver {
    static final String NAME = "java";

    private JavaDriver() {}

    /** The clients that can have it. It isolates tasks as {@code exec} does. */
    static List<NodeSpec> clients(Topology topology) {
        return topology.nomadClients(Driver.EXEC);
    }

    /** Does nothing if the job has no such task, or the clients have the driver. Otherwise it restarts their agents. */
    static void provide(Cluster cluster, Machines machines, JobModel job) {
        if (job.groups().stream().noneMatch(group -> group.uses(NAME))) {
            return;
        }
        List<NodeSpec> lacking = lacking(cluster);
        if (!lacking.isEmpty()) {
            new Story(cluster.timeline()).step("install Java on the clients", () -> {
                Parallel.forEach(lacking, client -> install(cluster, machines, client));
                ClientRestart.run(cluster, machines, JobNeeds.NONE.registry());
                Polling.await("the driver java on all clients", Duration.ofMinutes(1))
                        .until(() -> lacking(cluster), List::isEmpty);
            });
        }
    }

    private static List<NodeSpec> lacking(Cluster cluster) {
        List<NodeStub> registered = cluster.nomad().nodes().current();
        return clients(cluster.topology()).stream()
                .filter(client -> registered.stream()
                        .noneMatch(node -> node.name().equals(client.name()) && node.hasHealthyDriver(NAME)))
                .toList();
    }

    private static void install(Cluster cluster, Machines machines, NodeSpec client) {
        Machine machine = machines.of(client);
        machine.installJava(line -> cluster.timeline().record(new Observation.LogLine("nonet", NAME, line)));
        String allowed = cluster.topology().drivers(client).stream()
                .map(Driver::label)
                .collect(Collectors.joining(",", "", "," + NAME));
        machine.write(List.of(new MachineFile(
                "/etc/nomad.d/own-java.hcl",
                "client {\n  options { \"driver.allowlist\" = \"%s\" }\n}\n".formatted(allowed),
                0600)));
    }
}
