package io.nonet.jobs.internal.prepare;

import static io.nonet.scenarios.workload.Polling.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.internal.OkHttpClients;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.ClientAgent;
import io.nonet.jobs.internal.parse.DockerLogin;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Gives the Nomad clients and their Docker engines new settings, restarts them, and waits until they are ready. */
final class ClientRestart {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String LOGIN = "/root/.docker/config.json";
    private static final String PROXY = "/etc/nonet/dockerd-proxy";
    /** Key in the clients' {@code meta}: its value shows that a client runs with the new settings. */
    private static final String SETTINGS_ID = "nonet.settings";

    /** Debian's Docker engine reads its proxy from the environment only. */
    private static final String USE_PROXY = """
            grep -q "$1" /etc/service/dockerd/run || sed -i "2i [ ! -e $1 ] || . $1" /etc/service/dockerd/run
            """;

    /** Adds the login to the file with the plugins, in JSON or HCL: in a second file it would replace all other settings of the driver. */
    private static final String USE_LOGIN = """
            grep -qF "$1" "$2" || sed -i 's|^ *"allow_privileged"|"auth": {"config": "'"$1"'"}, &|
                /^plugin "docker"/{n;s|$| auth { config = "'"$1"'" }|}' "$2"
            """;

    private ClientRestart() {}

    /** Restarts the clients, which also applies the files that were added to the agents' configuration. */
    public static void run(Cluster cluster, Machines machines, JobNeeds.Registry registry) {
        String settingsId = UUID.randomUUID().toString();
        Optional<DockerLogin> login = registry.login().map(DockerLogin::read);
        login.flatMap(DockerLogin::warning).ifPresent(text -> Notes.add(cluster.timeline(), NoteType.PROVIDED, text));
        List<MachineFile> files = settings(registry, login, settingsId);
        List<NodeSpec> clients = cluster.topology().nomadClients();
        Map<NodeSpec, List<String>> found = Parallel.byItem(clients, client -> foundServices(cluster, client));
        Parallel.forEach(clients, client -> configure(cluster, machines, machines.of(client), registry, files));
        // A write on a connection to the former agent would fail, and not be repeated.
        OkHttpClients.closeIdleConnections();
        await("clients with the new settings", TIMEOUT)
                .until(() -> clients.stream()
                        .allMatch(client -> hasSettings(cluster, settingsId, client)
                                && foundServices(cluster, client).containsAll(found.getOrDefault(client, List.of()))));
    }

    /** A client that misses Consul or Vault at its start registers without its attribute, and gets no job that needs it. */
    private static List<String> foundServices(Cluster cluster, NodeSpec client) {
        return cluster.nomad().nodes().current(client.name()).stream()
                .flatMap(node -> cluster.nomad().nodes().read(node.id()).stream())
                .flatMap(node -> Stream.of("consul.version", "vault.version").filter(node.attributes()::containsKey))
                .toList();
    }

    private static boolean hasSettings(Cluster cluster, String settingsId, NodeSpec client) {
        return cluster.nomad().nodes().current(client.name()).stream()
                .filter(NodeStub::isReady)
                .filter(node -> cluster.topology().drivers(cluster.topology().node(node.name())).stream()
                        .map(Driver::label)
                        .allMatch(node::hasHealthyDriver))
                .map(NodeStub::id)
                .flatMap(id -> cluster.nomad().nodes().read(id).stream())
                .anyMatch(node -> settingsId.equals(node.meta().get(SETTINGS_ID)));
    }

    private static void configure(
            Cluster cluster, Machines machines, Machine machine, JobNeeds.Registry registry, List<MachineFile> files) {
        machine.write(files);
        if (registry.isGiven() && cluster.topology().drivers(machine.node()).contains(Driver.DOCKER)) {
            if (registry.login().isPresent()) {
                String plugins =
                        cluster.topology().like().isPresent() ? NodeFiles.behaviour(Agent.NOMAD) : NodeFiles.NOMAD;
                machine.run(
                        TIMEOUT,
                        "cannot give Nomad the registry credentials",
                        List.of("sh", "-c", USE_LOGIN, "sh", LOGIN, plugins));
            }
            List<String> useProxy = List.of("sh", "-c", USE_PROXY, "sh", PROXY);
            machine.run(TIMEOUT, "cannot set the proxy of the Docker engine", useProxy);
            machine.services().restart(Service.DOCKERD);
        }
        new ClientAgent(cluster, machines, machine.node()).restartWithoutLeaving();
    }

    private static List<MachineFile> settings(
            JobNeeds.Registry registry, Optional<DockerLogin> login, String settingsId) {
        List<MachineFile> files = new ArrayList<>();
        login.ifPresent(given -> files.add(new MachineFile(LOGIN, given.forClients(), 0600)));
        registry.mirror().ifPresent(mirror -> {
            ObjectNode engine = Json.object();
            engine.putArray("registry-mirrors").add(mirror);
            files.add(new MachineFile("/etc/docker/daemon.json", engine.toString(), 0600));
        });
        registry.proxy().ifPresent(proxy -> {
            String exports = "export HTTP_PROXY=%1$s\nexport HTTPS_PROXY=%1$s\n".formatted(ShellWord.quoted(proxy));
            files.add(new MachineFile(PROXY, exports, 0600));
        });
        files.add(new MachineFile(
                "/etc/nomad.d/own-job.hcl",
                "client {\n  meta { \"%s\" = \"%s\" }\n}\n".formatted(SETTINGS_ID, settingsId),
                0600));
        return files;
    }
}
