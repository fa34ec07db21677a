package io.nonet.cluster.internal.snapshot;

import static java.util.Objects.requireNonNull;

import io.nonet.client.Member;
import io.nonet.client.consul.ConsulClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Snapshots.ForeignJobs;
import io.nonet.cluster.internal.NodeCopy;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.ConsulControl;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFile.ForeignFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Egress;
import io.nonet.topology.names.internal.VersionNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Saves and restores the state of Consul and Nomad, by the agents' own commands and in their formats. Nothing of a snapshot's content is
 * recorded.
 *
 * <p>A folder of snapshots has {@code consul.snap}, {@code nomad.snap}, and in {@code keystore} the keys of Nomad's variables and identities,
 * which its snapshot lacks before Nomad 1.9.
 */
public final class ClusterSnapshots {

    /**
     * Restores a snapshot on a server of its own, which schedules nothing and is removed again. Not {@code nomad operator snapshot state}: in
     * Nomad 1.6.3 that fails for every file (hashicorp/nomad#19630).
     */
    private static final String TRY_IN_NOMAD = """
            folder=$(mktemp -d) && . /etc/nonet/machine.env || exit
            trap 'kill -9 $server; rm -rf $folder' EXIT
            echo '{"bind_addr": "127.0.0.1", "ports": {"http": 14646, "rpc": 14647, "serf": 14648}, "disable_update_check": true,
                "advertise": {"http": "127.0.0.1", "rpc": "127.0.0.1", "serf": "127.0.0.1"},
                "server": {"enabled": true, "bootstrap_expect": 1, "num_schedulers": 0},
                "consul": {"auto_advertise": false, "server_auto_join": false}}' >$folder/nomad.json
            nomad="env -i /opt/nomad/$NOMAD_VERSION/nomad"
            $nomad agent -config $folder/nomad.json -data-dir $folder/data >/dev/null 2>&1 &
            server=$!
            /usr/local/lib/nonet/wait-for port 14646 &&
                timeout 60 sh -c 'until curl -fs http://127.0.0.1:14646/v1/jobs; do sleep 0.1; done' &&
                $nomad operator snapshot restore -address http://127.0.0.1:14646 %s >/dev/null 2>&1
            """;

    private final RunningCluster cluster;
    private final Procedure procedure;

    private ClusterSnapshots(RunningCluster cluster) {
        this.cluster = cluster;
        this.procedure = cluster.procedure();
    }

    public static ClusterSnapshots on(RunningCluster cluster) {
        return new ClusterSnapshots(cluster);
    }

    /** The snapshot of Consul or Nomad in a folder. */
    public static Path file(Path folder, Agent agent) {
        return folder.resolve(agent.label() + ".snap");
    }

    /**
     * Saves both systems in a folder, which is created. Only you can read the files. Replaces only those that Nonet has saved.
     *
     * @throws TopologyException if the folder has other snapshots or keys; nothing was written
     * @throws EnvironmentUnusableException if a system has no leader, or the folder cannot be written
     */
    public void save(Path folder) {
        requireNoForeignFiles(folder);
        overwrite(folder);
    }

    /** A restored cluster has keys of the same names as production, whose keystore may be in the folder. */
    static void requireNoForeignFiles(Path folder) {
        List<Path> files = new ArrayList<>();
        Stream.of(Agent.values()).forEach(agent -> files.add(file(folder, agent)));
        Path keystore = folder.resolve(SnapshotFile.KEYSTORE);
        try (Stream<Path> keys = Files.isDirectory(keystore) ? Files.list(keystore) : Stream.of(keystore)) {
            keys.forEach(files::add);
            for (Path file : files) {
                if (!OutputFile.isFreeForCopy(file)) {
                    throw new TopologyException(folder.toString(), "only Nonet's snapshots", file.toString())
                            .saying(ForeignFileException.words(file));
                }
            }
        } catch (IOException e) {
            throw EnvironmentUnusableException.unwritable("write to " + folder, e);
        }
    }

    /** Saves both systems, and replaces any snapshots that the folder has. */
    public void overwrite(Path folder) {
        cluster.systems().all().forEach(procedure::leader);
        try {
            OwnerOnly.createFolders(folder);
            for (AgentSystem system : cluster.systems().all()) {
                NodeSpec leader = procedure.leader(system);
                NodeCopy copy = NodeCopy.on(cluster.machines(), leader);
                String there = onNode(system.agent());
                try {
                    procedure.despiteElections(
                            system,
                            () -> cluster.shell(leader)
                                    .run("umask 077 && rm -f " + there + " && " + command(system.agent(), "save")));
                    if (system.agent() == Agent.NOMAD
                            && !NomadRestore.keys(cluster.machines(), leader).isEmpty()) {
                        cluster.shell(leader).asCommand("copy " + NomadRestore.KEYSTORE + " to a safe place", () -> {
                            try {
                                copy.download(NomadRestore.KEYSTORE, folder, true);
                            } catch (IOException e) {
                                throw EnvironmentUnusableException.unwritable("write to " + folder, e);
                            }
                        });
                    }
                    copy.download(there, part(folder, system.agent()), true);
                } finally {
                    copy.remove(there);
                }
            }
            cluster.directory().addSavedIds(new NomadRestore(cluster, Optional.empty()).nodeIds());
            for (Agent agent : cluster.topology().agents()) {
                Files.move(part(folder, agent), file(folder, agent), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw EnvironmentUnusableException.unwritable("write to " + folder, e);
        }
    }

    /**
     * Restores the snapshots of a folder, with its keystore, and with Vault's data if that was saved there.
     *
     * @throws TopologyException if it has none, or as the other method does
     */
    public void restore(Path folder, ForeignJobs jobs) {
        restore(
                filesIn(folder, "Name the files themselves."),
                Optional.of(folder.resolve(SnapshotFile.KEYSTORE)).filter(Files::isDirectory),
                jobs,
                new VaultStorage(cluster, cluster.machines(), cluster.procedure(), cluster.clusterVault(), folder)
                        ::restore);
    }

    private static List<Path> filesIn(Path folder, String remedy) {
        List<Path> files = Stream.of(Agent.values())
                .map(agent -> file(folder, agent))
                .filter(Files::exists)
                .toList();
        if (files.isEmpty()) {
            throw SnapshotFile.wrong(folder, "it has neither consul.snap nor nomad.snap. " + remedy);
        }
        return files;
    }

    /**
     * Checks a folder of snapshots as far as that needs no cluster.
     *
     * @throws TopologyException if it has none, or one is damaged, too new for this topology, or of an agent that it lacks, or if
     *     the agents could call hosts outside
     */
    public static void requireRestorable(Path folder, Topology topology) {
        for (Path path : filesIn(folder, "Name a folder with one or both.")) {
            SnapshotFile snapshot = SnapshotFile.read(path, Set.of());
            if (!topology.agents().contains(snapshot.agent())) {
                throw SnapshotFile.wrong(
                        path, "the cluster has no " + snapshot.agent().title() + ".");
            }
            requireNotNewer(snapshot, topology);
            requireConfined(snapshot, topology, ForeignJobs.STOPPED);
        }
    }

    /**
     * Replaces the state of Consul, of Nomad or of both. Then it lets the cluster's nodes register again in place of the snapshot's, and
     * creates Nonet's ACL tokens again. Wait for {@link io.nonet.cluster.internal.running.ReadinessCheck} afterwards. Safe to repeat.
     *
     * @param files at most one of each system, with any name
     * @param keystore a copy of that folder of a Nomad server
     * @throws TopologyException if a file is no snapshot, is not whole, is of a newer version, or is of another cluster while
     *     the agents can call hosts outside; nothing was changed
     * @throws EnvironmentUnusableException if a system has no leader, a Nomad server does not answer, or {@code Operations} refuses it;
     *     nothing was changed
     */
    public void restore(List<Path> files, Optional<Path> keystore, ForeignJobs jobs) {
        restore(files, keystore, jobs, () -> {});
    }

    /** @param first runs once all files are checked, and before any job starts */
    private void restore(List<Path> files, Optional<Path> keystore, ForeignJobs jobs, Runnable first) {
        NomadRestore nomad = new NomadRestore(cluster, keystore);
        Map<Agent, SnapshotFile> snapshots = new EnumMap<>(Agent.class);
        Set<String> ids = nomad.ids();
        for (Path path : files) {
            SnapshotFile snapshot = SnapshotFile.read(path, ids);
            if (snapshots.put(snapshot.agent(), snapshot) != null) {
                throw SnapshotFile.wrong(
                        path, "it is the second snapshot of " + snapshot.agent().title() + ". Name only one.");
            }
            // Throws if the cluster lacks that agent.
            var _ = cluster.systems().of(snapshot.agent());
            requireNotNewer(snapshot, cluster.topology());
            if (nomad.isForeign(snapshot)) {
                requireConfined(snapshot, cluster.topology(), jobs);
            }
        }
        List<String> arguments = new ArrayList<>();
        files.forEach(path -> arguments.add(path.toAbsolutePath().toString()));
        keystore.ifPresent(path -> arguments.add("--keystore=" + path.toAbsolutePath()));
        if (jobs == ForeignJobs.STARTED) {
            arguments.add("--start-jobs");
        }
        UnfinishedOperation operation = UnfinishedOperation.of(
                        "snapshot restore",
                        snapshots.keySet().stream().map(Agent::title).toList(),
                        arguments)
                .harmless(false);
        Map<Agent, NodeSpec> holders = new EnumMap<>(Agent.class);
        Runnable checks = () -> {
            if (snapshots.containsKey(Agent.NOMAD)) {
                nomad.requireAllServers();
            }
            snapshots.forEach((agent, snapshot) -> {
                NodeSpec leader = procedure.leader(cluster.systems().get(agent));
                holders.put(agent, leader);
                uploadAndCheck(snapshot, leader);
            });
            first.run();
        };
        try {
            cluster.operations()
                    .run(
                            operation,
                            checks,
                            () -> holders.forEach((agent, holder) -> {
                                Runnable restore = () -> cluster.shell(holder).run(command(agent, "restore"));
                                if (agent == Agent.CONSUL) {
                                    procedure.despiteElections(cluster.systems().consul(), restore);
                                    followInConsul();
                                } else {
                                    nomad.run(requireNonNull(snapshots.get(agent)), restore, jobs);
                                }
                            }));
        } finally {
            holders.forEach(
                    (agent, holder) -> NodeCopy.on(cluster.machines(), holder).remove(onNode(agent)));
        }
    }

    /** The state of another cluster may name its real peers and its Vault, and its jobs their artifacts, with credentials. */
    private static void requireConfined(SnapshotFile snapshot, Topology topology, ForeignJobs jobs) {
        boolean startsJobs = jobs == ForeignJobs.STARTED && snapshot.agent() == Agent.NOMAD;
        if (startsJobs ? !topology.offline() : !Egress.confinesAgents(topology)) {
            throw SnapshotFile.wrong(
                    snapshot.path(),
                    "it is of another cluster, and %s could call the real addresses in it. Restore it on a cluster that was launched with --offline."
                            .formatted(startsJobs ? "the downloads of its jobs" : "the agents of this one"));
        }
    }

    private static void requireNotNewer(SnapshotFile snapshot, Topology topology) {
        Agent agent = snapshot.agent();
        for (NodeSpec server : topology.nodes(agent.servers())) {
            String own = topology.versions(server).of(agent);
            snapshot.version()
                    .map(version -> version.major() + "." + version.minor() + ".")
                    .filter(release -> !VersionNumber.of(own).isAtLeast(release + "0"))
                    .ifPresent(release -> {
                        String found =
                                release + snapshot.version().orElseThrow().patch();
                        throw SnapshotFile.wrong(
                                snapshot.path(),
                                "it is of %s %s, and %s runs %s, which would drop or refuse what it does not know. Launch a cluster with --%s %2$s."
                                        .formatted(agent.title(), found, server.name(), own, agent.label()));
                    });
        }
    }

    /** A server crashes if it cannot load a snapshot that it has accepted. So the agent's own program loads it first. */
    private void uploadAndCheck(SnapshotFile snapshot, NodeSpec server) {
        String there = onNode(snapshot.agent());
        NodeShell shell = cluster.shell(server);
        shell.asCommand("copy the snapshot to " + there, () -> {
            try {
                NodeCopy.on(cluster.machines(), server).upload(snapshot.path(), there);
            } catch (IOException e) {
                throw SnapshotFile.wrong(snapshot.path(), "it cannot be read: " + FileErrors.reason(e));
            }
        });
        // Their output has values of the snapshot, so it stays on the node.
        String check = snapshot.agent() == Agent.CONSUL
                ? "out=$(consul snapshot inspect " + there + " 2>&1) && ! echo \"$out\" | grep -q 'Unknown('"
                : TRY_IN_NOMAD.formatted(there);
        if (!cluster.machines()
                .of(server)
                .attempt("chmod 600 " + there + " && " + check)
                .succeeded()) {
            throw SnapshotFile.wrong(
                    snapshot.path(),
                    "%s %s cannot read its state, which may be of a newer version or of the Enterprise edition. Launch a cluster of the version that made it."
                            .formatted(
                                    snapshot.agent().title(),
                                    cluster.topology().versions(server).of(snapshot.agent())));
        }
    }

    /** The catalog has the snapshot's agents now. Consul would remove those of other names itself, but one with a name of ours blocks that. */
    private void followInConsul() {
        AgentSystem consul = cluster.systems().consul();
        if (cluster.credentials().hasAcls(Agent.CONSUL)) {
            procedure.retryAsRepair("create Nonet's tokens in Consul again", () -> {
                new ConsulControl(cluster, cluster.machines(), cluster.credentials()).createUnknownTokens();
                consul.restoreTokens();
            });
        }
        NodeSpec leader = procedure.leader(consul);
        ConsulClient client = cluster.consul(leader);
        Set<String> known = ConcurrentHashMap.newKeySet();
        procedure.retry("remove the agents from the catalog that are not of this cluster", () -> {
            Map<String, String> ids = consul.members(leader).stream()
                    .collect(Collectors.toMap(
                            Member::name, member -> member.tags().getOrDefault("id", "")));
            Parallel.forEach(SnapshotFile.PARALLEL, client.catalog().nodes(), node -> {
                if (node.id().equals(ids.get(node.name()))) {
                    known.add(node.name());
                } else if (ids.containsKey(node.name())
                        || client.health().node(node.name()).stream()
                                .anyMatch(check -> check.checkId().equals("serfHealth"))) {
                    client.catalog().deregister(node.name());
                }
            });
        });
        // They would take up to a minute to register again.
        for (NodeSpec node : consul.inRollingOrder(consul.agents())) {
            if (!known.contains(node.name()) && cluster.restarts().canRestart(consul, node)) {
                cluster.restarts().restartAsRepair(consul, node);
            }
        }
    }

    /** An interrupt leaves no snapshot without the other, or without its keys. */
    private static Path part(Path folder, Agent agent) {
        return folder.resolve("." + agent.label() + ".snap.part");
    }

    private static String onNode(Agent agent) {
        return "/var/tmp/" + agent.label() + ".snap";
    }

    private static String command(Agent agent, String verb) {
        return (agent == Agent.CONSUL ? "consul snapshot " : "nomad operator snapshot ") + verb + " " + onNode(agent);
    }
}
