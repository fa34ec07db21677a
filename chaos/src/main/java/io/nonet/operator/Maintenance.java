package io.nonet.operator;

import io.nonet.cluster.internal.ClusterSnapshots;
import io.nonet.cluster.internal.CertificateRenewal;
import io.nonet.cluster.internal.RunningCluster;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.cluster.internal.AgentSystem;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.GossipRotation;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.operator.internal.Words;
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

/** The {@link Operator}'s procedures for a whole cluster: snapshots, the rotation of keys and certificates, and power. */
record Maintenance(Session session) {
    /** The shortest lifetime in which the agents can load a certificate. */
    private static final Duration SHORTEST_LIFETIME = Duration.ofSeconds(10);

    void save(Path folder) {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new TopologyException(folder.toString(), "a folder", "a file");
        }
        if (!session.isForced()
                && Stream.of(Agent.values()).anyMatch(agent -> Files.exists(ClusterSnapshots.file(folder, agent)))) {
            throw new TopologyException(folder.toString(), "no snapshots", "some")
                    .saying("it has snapshots already; choose another folder, or replace them with --force");
        }
        ClusterSnapshots snapshots = ClusterSnapshots.on(cluster());
        session.withSteps(session.isForced() ? () -> snapshots.overwrite(folder) : () -> snapshots.save(folder));
        cluster().topology().agents().forEach(agent -> result("Saved " + ClusterSnapshots.file(folder, agent)));
    }

    void restore(List<Path> paths, Optional<Path> keystore, Snapshots.ForeignJobs jobs) {
        boolean hasFolder = paths.stream().anyMatch(Files::isDirectory);
        if (paths.isEmpty() || (hasFolder && (paths.size() > 1 || keystore.isPresent()))) {
            throw new TopologyException(
                    "snapshot", "either a folder, or files with or without --keystore", paths.toString());
        }
        session.change(() -> {
            if (hasFolder) {
                ClusterSnapshots.on(cluster()).restore(paths.get(0), jobs);
            } else {
                ClusterSnapshots.on(cluster()).restore(paths, keystore, jobs);
            }
            result("Restored " + paths.stream().map(Path::toString).collect(Collectors.joining(" and ")) + ".");
            new Recovery(session).awaitAsReadyAsPossible();
        });
    }

    List<NodeSpec> rotateGossip(List<Agent> agents) {
        Cluster cluster = cluster();
        List<AgentSystem> systems = agents.isEmpty()
                ? RunningCluster.of(cluster).systems().all()
                : agents.stream()
                        .distinct()
                        .map(agent -> RunningCluster.of(cluster).systems().of(agent))
                        .toList();
        UnfinishedOperation whole = UnfinishedOperation.of(
                "rotate gossip",
                systems.stream().map(system -> system.agent().title()).toList(),
                agents.size() == 1 ? List.of("--agent", agents.get(0).label()) : List.of());
        Set<NodeSpec> away = new LinkedHashSet<>();
        session.change(() -> {
            RunningCluster.of(cluster).operations().asOne(whole, () -> {
                // Before the first key changes.
                systems.stream()
                        .skip(1)
                        .forEach(system -> GossipRotation.on(cluster, system).requireAllMembers());
                systems.forEach(system -> away.addAll(rotateGossip(system)));
            });
            if (!away.isEmpty()) {
                session.listener()
                        .step(
                                "these nodes have missed the new key, and cannot come back: " + Words.names(away)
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
        return session.isForced()
                        || !RunningCluster.of(cluster()).directory().activeFaults().isEmpty()
                ? rotation.away()
                : List.of();
    }

    void rotateCertificates(Optional<Duration> lifetime, CertificateRotation.Nomad how, List<String> words) {
        lifetime.filter(time -> time.compareTo(SHORTEST_LIFETIME) < 0).ifPresent(time -> {
            throw new TopologyException(
                    "--lifetime", "at least 10s, in which the agents can load it", Words.duration(time));
        });
        session.change(() -> {
            List<NodeSpec> nodes = session.nodesOrAll(words);
            CertificateRenewal.on(cluster()).renew(nodes, lifetime, how);
            result("New certificates"
                    + lifetime.map(time -> " for " + Words.duration(time)).orElse("") + ": " + Words.names(nodes)
                    + ".");
        });
    }

    void rotateCa() {
        session.change(() -> {
            CertificateRenewal.on(cluster()).replaceAuthority(ClusterSecrets.DEFAULT_LIFETIME);
            result("Cluster " + cluster().name() + " has a new CA.");
        });
    }

    void stop() {
        List<Machine> up = RunningCluster.of(cluster()).machines().all().stream()
                .filter(machine -> machine.isUp() || machine.silence().isPresent())
                .toList();
        if (!up.isEmpty()) {
            session.listener().step("stopping " + Words.count(up.size(), "machine") + " ...");
        }
        // Half of a cluster would go on, and give up the other half's jobs and servers.
        session.caller().indivisibly(() -> {
            Parallel.forEach(up, this::stop);
            // The container of a machine whose power was cut still runs.
            Parallel.forEach(RunningCluster.of(cluster()).machines().allOff(), Machine::powerOff);
            result("Stopped cluster " + cluster().name() + ": " + Words.count(up.size(), "machine") + ".");
            return up;
        });
    }

    private void stop(Machine machine) {
        try {
            if (machine.node().role().runsNomad()) {
                machine.services().stop(Service.NOMAD);
            }
            if (machine.node().runs(Agent.CONSUL)) {
                machine.services().stop(Service.CONSUL);
            }
        } catch (MachineException e) {
            // Such as an agent whose disk hangs.
            session.listener().step("an agent of " + machine.node().name() + " does not end; powering its machine off");
        }
        machine.powerOff();
    }

    void start() {
        new Healing(session).healAll(FaultInjector::startAndHealAll);
        new Recovery(session).awaitReady("");
    }

    private Cluster cluster() {
        return session.cluster();
    }

    private void result(String line) {
        session.listener().result(line);
    }
}
