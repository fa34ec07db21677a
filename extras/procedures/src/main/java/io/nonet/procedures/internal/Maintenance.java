package io.nonet.procedures.internal;

import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.internal.snapshot.ClusterSnapshots;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import io.nonet.topology.pki.internal.ClusterSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code Operator}'s procedures for a whole cluster: snapshots, the rotation of keys and certificates, and power. */
record Maintenance(OperationCall call) {
    /** The shortest lifetime in which the agents can load a certificate. */
    private static final Duration SHORTEST_LIFETIME = Duration.ofSeconds(10);

    void save(Path folder) {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new TopologyException(folder.toString(), "a folder", "a file");
        }
        if (!call.isForced()
                && Stream.of(Agent.values()).anyMatch(agent -> Files.exists(ClusterSnapshots.file(folder, agent)))) {
            throw new TopologyException(folder.toString(), "no snapshots", "some")
                    .saying("it has snapshots already; choose another folder, or replace them with --force");
        }
        ClusterSnapshots snapshots = ClusterSnapshots.on(cluster());
        call.withSteps(call.isForced() ? () -> snapshots.overwrite(folder) : () -> snapshots.save(folder));
        cluster().topology().agents().forEach(agent -> result("Saved " + ClusterSnapshots.file(folder, agent)));
    }

    void restore(List<Path> paths, Optional<Path> keystore, Snapshots.ForeignJobs jobs) {
        boolean hasFolder = paths.stream().anyMatch(Files::isDirectory);
        if (paths.isEmpty() || (hasFolder && (paths.size() > 1 || keystore.isPresent()))) {
            throw new TopologyException(
                    "snapshot", "either a folder, or files with or without --keystore", paths.toString());
        }
        call.change(() -> {
            if (hasFolder) {
                ClusterSnapshots.on(cluster()).restore(paths.get(0), jobs);
            } else {
                ClusterSnapshots.on(cluster()).restore(paths, keystore, jobs);
            }
            result("Restored " + paths.stream().map(Path::toString).collect(Collectors.joining(" and ")) + ".");
            call.awaitAsReadyAsPossible();
        });
    }

    List<NodeSpec> rotateGossip(List<Agent> agents) {
        RunningCluster cluster = cluster();
        List<AgentSystem> systems = agents.isEmpty()
                ? cluster.systems().all()
                : agents.stream()
                        .distinct()
                        .map(agent -> cluster.systems().of(agent))
                        .toList();
        UnfinishedOperation whole = UnfinishedOperation.of(
                "rotate gossip",
                systems.stream().map(system -> system.agent().title()).toList(),
                agents.size() == 1 ? List.of("--agent", agents.get(0).label()) : List.of());
        Set<NodeSpec> away = new LinkedHashSet<>();
        call.change(() -> {
            cluster.operations().asOne(whole, () -> {
                // Before the first key changes.
                systems.stream()
                        .skip(1)
                        .forEach(system -> GossipRotation.on(cluster, system).requireAllMembers());
                systems.forEach(system -> away.addAll(rotateGossip(system)));
            });
            if (!away.isEmpty()) {
                call.step("these nodes have missed the new key, and cannot come back: " + Words.names(away)
                        + ".\n  What to do: give them new machines with nonet node replace, without --keep-data.");
            }
        });
        return List.copyOf(away);
    }

    private List<NodeSpec> rotateGossip(AgentSystem system) {
        GossipRotation rotation = GossipRotation.on(cluster(), system);
        rotation.run();
        result(system.agent().title() + " has a new gossip key.");
        // A fault may also have begun meanwhile.
        return call.isForced() || !cluster().directory().activeFaults().isEmpty() ? rotation.away() : List.of();
    }

    void rotateCertificates(Optional<Duration> lifetime, CertificateRotation.Nomad how, List<String> words) {
        lifetime.filter(time -> time.compareTo(SHORTEST_LIFETIME) < 0).ifPresent(time -> {
            throw new TopologyException(
                    "--lifetime", "at least 10s, in which the agents can load it", MessageText.duration(time));
        });
        call.change(() -> {
            List<NodeSpec> nodes = call.nodesOrAll(words);
            CertificateRenewal.on(cluster()).renew(nodes, lifetime, how);
            result("New certificates"
                    + lifetime.map(time -> " for " + MessageText.duration(time)).orElse("") + ": " + Words.names(nodes)
                    + ".");
        });
    }

    void rotateCa() {
        call.change(() -> {
            CertificateRenewal.on(cluster()).replaceAuthority(ClusterSecrets.DEFAULT_LIFETIME);
            result("Cluster " + cluster().name() + " has a new CA.");
        });
    }

    private RunningCluster cluster() {
        return call.cluster();
    }

    private void result(String line) {
        call.result(line);
    }
}
