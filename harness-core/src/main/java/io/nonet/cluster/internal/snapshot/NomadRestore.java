package io.nonet.cluster.internal.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiException;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.Services;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Snapshots.ForeignJobs;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.Reachability;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.names.internal.VersionNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps before and after the restore of a Nomad snapshot. They take care of its keys, its ACL token and its clients, and keep the jobs
 * of a foreign cluster from starting.
 */
final class NomadRestore {
    static final String KEYSTORE = "/var/lib/nomad/server/" + SnapshotFile.KEYSTORE;

    private static final String KEY = ".nks.json";
    /** Not a call to the agent, whose effect would end if a server restarts. */
    private static final String NO_SCHEDULERS = "/etc/nomad.d/zz-restoring.json";

    private static final Pattern RESET_INDEX = Pattern.compile("reset index: (\\d+)");

    private final RunningCluster cluster;
    private final Procedure procedure;
    private final AgentSystem nomad;
    /** The content of the user's keys, by their files' names. */
    private final Map<String, String> keys = new HashMap<>();
    /** The IDs of the cluster's clients and servers, and of their Consul agents, as far as these are up. */
    private final Set<String> nodeIds = new HashSet<>();

    private final Set<String> keyIds = new HashSet<>();

    /** @throws io.nonet.topology.TopologyException if the keystore has no keys, or one is damaged */
    NomadRestore(RunningCluster cluster, Optional<Path> keystore) {
        this.cluster = cluster;
        this.procedure = cluster.procedure();
        // On a cluster without Nomad it only finds the IDs of Consul's agents.
        this.nomad = cluster.systems().get(Agent.NOMAD);
        keystore.ifPresent(this::readKeys);
        Set<String> files = new HashSet<>(keys.keySet());
        for (NodeSpec node : cluster.topology().hasNomad()
                ? nomad.agents()
                : cluster.topology().nodes()) {
            if (cluster.machines().find(node).filter(Machine::isUp).isPresent()) {
                cluster.machines()
                        .of(node)
                        .attempt("cd /var/lib/nomad && grep -hs . client/client-id server/node-id ../consul/node-id")
                        .stdout()
                        .lines()
                        .forEach(nodeIds::add);
                files.addAll(keys(cluster.machines(), node));
            }
        }
        files.forEach(name -> keyIds.add(name.substring(0, name.indexOf('.'))));
    }

    private void readKeys(Path folder) {
        Path reading = folder;
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(one -> one.toString().endsWith(KEY)).toList()) {
                reading = file;
                String name = String.valueOf(file.getFileName());
                String text = Files.readString(file);
                JsonNode key = Json.parse(text, JsonNode.class);
                // A server does not start with a key that it cannot read.
                String id = key == null ? "" : key.at("/Meta/KeyID").asText();
                if (id.isEmpty() || !name.matches(Pattern.quote(id) + "[\\w.-]+") || !id.matches("[\\w-]+")) {
                    throw new IOException();
                }
                keys.put(name, text);
            }
        } catch (IOException e) {
            throw SnapshotFile.wrong(
                    reading, "it is missing, or is not as a Nomad server wrote it. Copy " + KEYSTORE + " of a server.");
        }
        if (keys.isEmpty()) {
            throw SnapshotFile.wrong(folder, "it has no file *" + KEY + ". Copy " + KEYSTORE + " of a server.");
        }
    }

    /** The names of the files in a node's keystore. */
    static List<String> keys(Machines machines, NodeSpec node) {
        return machines.of(node)
                .attempt("ls " + KEYSTORE)
                .stdout()
                .lines()
                .filter(name -> name.endsWith(KEY))
                .toList();
    }

    Set<String> nodeIds() {
        return Set.copyOf(nodeIds);
    }

    /** What to look for in a snapshot. */
    Set<String> ids() {
        return Stream.of(nodeIds, keyIds, cluster.directory().readSavedIds())
                .flatMap(Collection::stream)
                .collect(Collectors.toSet());
    }

    /** One that came back later would have no keys, and would schedule. */
    void requireAllServers() {
        for (NodeSpec server : nomad.servers()) {
            if (!nomad.answers(server)
                    || (nomad.selfDeclaredLeader().isPresent()
                            && !Reachability.hasLeader(
                                    cluster.directory(), cluster.machines(), cluster.outages(), nomad, server))) {
                throw new EnvironmentUnusableException(
                        "Nomad on " + server.name()
                                + " does not answer or is cut off, and a restore needs all servers.",
                        "Heal the cluster, or remove or replace that node.");
            }
        }
        cluster.operations()
                .requireRestartable(
                        nomad,
                        cluster.topology().nomadClients().stream()
                                .filter(nomad::answers)
                                .toList());
    }

    /** Whether another cluster has made a snapshot, of Consul or of Nomad. */
    boolean isForeign(SnapshotFile snapshot) {
        return Collections.disjoint(snapshot.mentioned(), nodeIds)
                && Collections.disjoint(
                        snapshot.mentioned(), cluster.directory().readSavedIds());
    }

    /** @param restore the agent's own command */
    void run(SnapshotFile snapshot, Runnable restore, ForeignJobs jobs) {
        boolean stopsJobs = isForeign(snapshot) && jobs == ForeignJobs.STOPPED;
        giveKeys();
        Set<String> running = running(cluster.nomad(procedure.leader(nomad))).keySet();
        if (stopsJobs) {
            stopSchedulers();
        }
        try {
            procedure.despiteElections(nomad, () -> {
                if (cluster.credentials().hasAcls(Agent.NOMAD)) {
                    // An attempt that failed may have replaced the tokens.
                    procedure.require("Nomad knows the operator's token", () -> {
                        restoreToken();
                        return true;
                    });
                }
                restore.run();
            });
            if (cluster.credentials().hasAcls(Agent.NOMAD)) {
                procedure.retry("create the operator's token in Nomad again", this::restoreToken);
            }
            NomadClient client = cluster.nomad(procedure.leader(nomad));
            if (stopsJobs) {
                stopJobs(client);
            }
            purgeOtherClients(client);
            removeOtherServices(client);
            // A client never starts an allocation again that has run and ended, although the snapshot calls it running.
            procedure.retryAsRepair(
                    "replace the allocations that have ended since the snapshot",
                    () -> running(client).forEach((id, node) -> {
                        if (!running.contains(id) && nodeIds.contains(node)) {
                            client.allocations().stop(id);
                        }
                    }));
        } catch (RuntimeException e) {
            // Even a command that failed may have restored it.
            if (stopsJobs) {
                procedure.warn(
                        "Nomad's schedulers stay off, so that no job of the snapshot starts. Restore it again, or remove "
                                + NO_SCHEDULERS + " on each server and restart it.");
            }
            throw e;
        }
        startSchedulers();
        // A client ignores allocations that are older than those it knows, until it restarts.
        for (NodeSpec node : nomad.inRollingOrder(cluster.topology().nomadClients())) {
            if (nomad.answers(node)) {
                Repair.perform(
                        cluster.timeline(),
                        "restart Nomad on " + node.name() + ", so that it takes the restored allocations",
                        () -> cluster.restarts().restart(nomad, node));
            }
        }
        if (snapshot.needsKeystore() && Collections.disjoint(snapshot.mentioned(), keyIds)) {
            procedure.warn(
                    "The servers have none of the keys of Nomad's snapshot. So they cannot read its variables, and may place no"
                            + " allocation. Restore it again with a copy of " + KEYSTORE
                            + " of one of its servers, or give the variables up: nomad operator root keyring rotate"
                            + (VersionNumber.of(cluster.topology().versions().nomad())
                                            .isAtLeast("1.8.3")
                                    ? " -now."
                                    : "."));
            return;
        }
        IdentityRenewal.run(cluster, cluster.systems(), cluster.procedure());
        if (cluster.topology().vault()) {
            cluster.clusterVault().followNomad();
        }
    }

    /** The ids of the allocations that run and should, each with that of its client. */
    private static Map<String, String> running(NomadClient client) {
        return client.inNamespace("*").allocations().list().stream()
                .filter(one -> one.isRunning() && one.desiredStatus().equals("run"))
                .collect(Collectors.toMap(Allocation::id, Allocation::nodeId));
    }

    private void stopSchedulers() {
        for (NodeSpec server : nomad.servers()) {
            cluster.shell(server)
                    .run("echo '{\"server\": {\"num_schedulers\": 0}}' >" + NO_SCHEDULERS
                            + " && sv hup /etc/service/nomad");
            procedure.require(
                    server.name() + " schedules nothing",
                    () -> cluster.nomad(server).agent().schedulers() == 0);
        }
    }

    /** Starts the schedulers again, also after an earlier restore that was interrupted. */
    private void startSchedulers() {
        for (NodeSpec server : nomad.servers()) {
            if (cluster.machines()
                    .of(server)
                    .attempt("test -e " + NO_SCHEDULERS)
                    .succeeded()) {
                cluster.shell(server).run("rm " + NO_SCHEDULERS + " && sv hup /etc/service/nomad");
            }
        }
    }

    /** They count as ready for five minutes, and would get allocations. The ids of machines that are off are not known. */
    private void purgeOtherClients(NomadClient client) {
        List<String> off = cluster.machines().allOff().stream()
                .map(machine -> machine.node().name())
                .toList();
        procedure.retry(
                "purge the clients that this cluster does not have",
                () -> Parallel.forEach(
                        SnapshotFile.PARALLEL,
                        client.nodes().list().stream()
                                .filter(node -> !nodeIds.contains(node.id()) && !off.contains(node.name()))
                                .toList(),
                        node -> client.nodes().purge(node.id())));
    }

    /** Nomad deletes the services of a client that goes down, but not those of one that is purged. */
    private void removeOtherServices(NomadClient client) {
        procedure.retry("remove the services of these clients", () -> {
            Set<String> clients =
                    client.nodes().list().stream().map(NodeStub::id).collect(Collectors.toSet());
            client.inNamespace("*").services().names().forEach((namespace, names) -> {
                Services services = client.inNamespace(namespace).services();
                Parallel.forEach(
                        SnapshotFile.PARALLEL,
                        names,
                        name -> services.instances(name).stream()
                                .filter(instance -> !clients.contains(instance.nodeId()))
                                .forEach(instance -> services.delete(name, instance.id())));
            });
        });
    }

    /** A server reads its keystore only when it starts. */
    private void giveKeys() {
        for (NodeSpec server : nomad.inRollingOrder(nomad.servers())) {
            List<String> present = keys(cluster.machines(), server);
            List<MachineFile> missing = keys.entrySet().stream()
                    .filter(key -> !present.contains(key.getKey()))
                    .map(key -> new MachineFile(KEYSTORE + "/" + key.getKey(), key.getValue(), NodeFiles.SECRET))
                    .toList();
            if (missing.isEmpty()) {
                continue;
            }
            NodeShell shell = cluster.shell(server);
            shell.asCommand(
                    "copy the saved keys into " + KEYSTORE,
                    () -> cluster.machines().of(server).write(missing));
            try {
                cluster.restarts().restart(nomad, server);
            } catch (NotReadyException e) {
                missing.forEach(key -> cluster.machines().of(server).sh("rm " + key.path()));
                cluster.restarts().restartAnyway(nomad, server);
                throw e;
            }
        }
    }

    /** A snapshot with ACLs has its own first token. Nomad makes another only for whoever can write to its leader's disk. */
    private void restoreToken() {
        NodeSpec leader = nomad.majorityLeader();
        try {
            cluster.nomad(leader).acl().self();
        } catch (ApiException unknown) {
            try {
                cluster.nomad(leader)
                        .withToken("")
                        .acl()
                        .bootstrap(cluster.operatorToken(Agent.NOMAD).orElseThrow());
            } catch (ApiException e) {
                Matcher index = RESET_INDEX.matcher(e.body());
                if (index.find()) {
                    cluster.shell(leader).run("echo " + index.group(1) + " >/var/lib/nomad/server/acl-bootstrap-reset");
                }
                throw e;
            }
        }
    }

    /** A periodic job may launch another until it is stopped itself. */
    private void stopJobs(NomadClient client) {
        Set<List<String>> stopped = ConcurrentHashMap.newKeySet();
        procedure.awaitNone("all jobs of the snapshot are stopped", () -> {
            List<JobStub> running = client.inNamespace("*").jobs().list().stream()
                    .filter(job -> !job.stop())
                    .toList();
            Parallel.forEach(SnapshotFile.PARALLEL, running, job -> {
                client.inNamespace(job.namespace()).jobs().stop(job.id(), false);
                stopped.add(List.of(job.namespace(), job.id()));
            });
            return running.stream().findFirst().map(job -> running.size() + " are not, such as " + job.id());
        });
        if (!stopped.isEmpty()) {
            procedure.warn(
                    "Another cluster made Nomad's snapshot, so its jobs were stopped before any could start here: "
                            + stopped.size() + " of them. nomad job inspect shows each; --start-jobs runs them all.");
        }
    }
}
