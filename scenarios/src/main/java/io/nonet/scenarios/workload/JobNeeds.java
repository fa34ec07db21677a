package io.nonet.scenarios.workload;

import static io.nonet.scenarios.workload.Polling.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.Json;
import io.nonet.client.nomad.Namespaces;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.FileArchive;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Parallel;
import io.nonet.cluster.Service;
import io.nonet.observe.FileErrors;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a job needs in the cluster, such as Consul keys and host volumes. It is set up before the job is planned. Keys and variables are
 * removed when the cluster's state is reset after a test; settings of clients stay.
 *
 * @param consulKeys values by path
 * @param nomadVariables items by path, in the job's namespace
 * @param hostVolumes folders by the host volume's name; each client gets a copy. An empty path makes an empty volume
 * @param registry where the clients' Docker engines get images
 * @param dispatch meta and payload for a parameterized job
 */
public record JobNeeds(
        Map<String, String> consulKeys,
        Map<String, Map<String, String>> nomadVariables,
        Map<String, Path> hostVolumes,
        Registry registry,
        Dispatch dispatch) {
    public static final JobNeeds NONE = new JobNeeds(
            Map.of(),
            Map.of(),
            Map.of(),
            new Registry(Optional.empty(), Optional.empty(), Optional.empty()),
            new Dispatch(Map.of(), Optional.empty()));

    private static final Path EMPTY = Path.of("");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String VOLUMES = "/var/lib/nonet-volumes/";
    private static final String LOGIN = "/root/.docker/config.json";
    private static final String PROXY = "/etc/nonet/dockerd-proxy";
    /** Key in the clients' {@code meta}: its value shows that a client runs with the new settings. */
    private static final String SETTINGS_ID = "nonet.settings";

    /** Debian's Docker engine reads its proxy from the environment only. */
    private static final String USE_PROXY = """
            grep -q "$1" /etc/service/dockerd/run || sed -i "2i [ ! -e $1 ] || . $1" /etc/service/dockerd/run
            """;

    /** Adds the login to Nonet's own configuration: in a second file it would replace all other settings of the driver. */
    private static final String USE_LOGIN = """
            grep -qF "$1" "$2" || sed -i 's|^ *"allow_privileged"|"auth": {"config": "'"$1"'"}, &|' "$2"
            """;

    /** @throws JobFileException if the name of a host volume has other characters than allowed */
    public JobNeeds {
        consulKeys = Map.copyOf(consulKeys);
        nomadVariables = Map.copyOf(nomadVariables);
        hostVolumes = Map.copyOf(hostVolumes);
        for (String name : hostVolumes.keySet()) {
            if (!name.matches("[A-Za-z0-9_-][A-Za-z0-9_.-]*")) {
                throw new JobFileException(
                        "Host volume '" + name + "': expected a name of letters, digits, dots, dashes and underscores");
            }
        }
    }

    public JobNeeds withConsulKey(String path, String value) {
        return withConsulKeys(Map.of(path, value));
    }

    /**
     * Adds Consul keys from a file: lines {@code PATH=VALUE}, or the output of {@code consul kv export}.
     *
     * @throws JobFileException if the file has another format
     */
    public JobNeeds withConsulKeys(Path file) {
        return withConsulKeys(ValuesFile.consulKeys(file));
    }

    JobNeeds withConsulKeys(Map<String, String> more) {
        return new JobNeeds(merged(consulKeys, more), nomadVariables, hostVolumes, registry, dispatch);
    }

    /**
     * Adds an item to a Nomad variable.
     *
     * @param path such as {@code nomad/jobs/shop}
     */
    public JobNeeds withNomadVariable(String path, String item, String value) {
        return withNomadVariables(Map.of(path, Map.of(item, value)));
    }

    /**
     * Adds Nomad variables from a file: lines {@code PATH/ITEM=VALUE}, or the output of {@code nomad var get -out json}.
     *
     * @throws JobFileException if the file has another format
     */
    public JobNeeds withNomadVariables(Path file) {
        return withNomadVariables(ValuesFile.nomadVariables(file));
    }

    JobNeeds withNomadVariables(Map<String, Map<String, String>> more) {
        Map<String, Map<String, String>> all = new LinkedHashMap<>(nomadVariables);
        more.forEach((path, items) -> all.merge(path, items, JobNeeds::merged));
        return new JobNeeds(consulKeys, all, hostVolumes, registry, dispatch);
    }

    /**
     * Adds a host volume. Each client gets a copy of the folder; an empty path makes an empty volume.
     *
     * @throws JobFileException if the folder does not exist
     */
    public JobNeeds withHostVolume(String name, Path folder) {
        if (!folder.equals(EMPTY) && !Files.isDirectory(folder)) {
            throw new JobFileException(folder + ": expected a folder for host volume " + name + ", found none");
        }
        return new JobNeeds(consulKeys, nomadVariables, merged(hostVolumes, Map.of(name, folder)), registry, dispatch);
    }

    public JobNeeds withRegistry(Registry access) {
        return new JobNeeds(consulKeys, nomadVariables, hostVolumes, access, dispatch);
    }

    public JobNeeds withDispatch(Dispatch newDispatch) {
        return new JobNeeds(consulKeys, nomadVariables, hostVolumes, registry, newDispatch);
    }

    private static <T> Map<String, T> merged(Map<String, T> some, Map<String, T> more) {
        Map<String, T> all = new LinkedHashMap<>(some);
        all.putAll(more);
        return all;
    }

    /** Provides everything in a cluster, and creates the job's namespace if it is missing. */
    void setUp(Cluster cluster, String namespace) {
        if (!hostVolumes.isEmpty() || registry.isGiven()) {
            configureClients(cluster);
        }
        if (!namespace.equals(Namespaces.DEFAULT)
                && !cluster.nomad().namespaces().list().contains(namespace)) {
            cluster.nomad().namespaces().create(namespace);
        }
        consulKeys.forEach((key, value) -> cluster.consul().kv().put(key, value));
        nomadVariables.forEach(cluster.nomad().inNamespace(namespace).variables()::put);
    }

    /** Writes the settings to all Nomad clients and their Docker engines, restarts them, and waits until they are ready. */
    private void configureClients(Cluster cluster) {
        String settingsId = UUID.randomUUID().toString();
        List<MachineFile> files = settings(settingsId);
        List<NodeSpec> clients = cluster.topology().nomadClients();
        Parallel.forEach(clients, client -> configure(cluster.topology(), cluster.machine(client), files));
        await("clients with the new settings", TIMEOUT)
                .until(() -> clients.stream().allMatch(client -> hasSettings(cluster, settingsId, client)));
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

    private void configure(Topology topology, Machine machine, List<MachineFile> files) {
        hostVolumes.forEach((name, folder) -> copyFolder(machine, VOLUMES + name, folder));
        machine.write(files);
        if (registry.isGiven() && topology.drivers(machine.node()).contains(Driver.DOCKER)) {
            if (registry.login().isPresent()) {

                machine.run(
                        TIMEOUT,
                        "cannot give Nomad the registry login",
                        List.of("sh", "-c", USE_LOGIN, "sh", LOGIN, NodeFiles.NOMAD));
            }
            List<String> useProxy = List.of("sh", "-c", USE_PROXY, "sh", PROXY);
            machine.run(TIMEOUT, "cannot set the proxy of the Docker engine", useProxy);
            machine.services().restart(Service.DOCKERD);
        }
        machine.services().restart(Service.NOMAD);
    }

    private static void copyFolder(Machine machine, String target, Path folder) {
        machine.exec(TIMEOUT, List.of("rm", "-rf", target));
        machine.exec(TIMEOUT, List.of("mkdir", "-p", "-m", "0777", target));
        if (folder.equals(EMPTY)) {
            return;
        }
        try (var archive = FileArchive.ofFolder(folder)) {
            machine.unpack(archive, target);
        } catch (IOException e) {
            throw new JobFileException(
                    "Cannot copy folder " + folder + " into a host volume: " + FileErrors.fileAndReason(e), e);
        }
    }

    private List<MachineFile> settings(String settingsId) {
        List<MachineFile> files = new ArrayList<>();
        // HCL: in JSON Nomad does not understand nested blocks.
        StringBuilder agent =
                new StringBuilder("client {\n  meta { \"%s\" = \"%s\" }\n".formatted(SETTINGS_ID, settingsId));
        for (String name : hostVolumes.keySet()) {
            agent.append("  host_volume \"%s\" { path = \"%s\" }\n".formatted(name, VOLUMES + name));
        }
        agent.append("}\n");
        registry.login().ifPresent(login -> files.add(new MachineFile(LOGIN, ValuesFile.text(login), 0600)));
        registry.mirror().ifPresent(mirror -> {
            ObjectNode engine = Json.object();
            engine.putArray("registry-mirrors").add(mirror);
            files.add(new MachineFile("/etc/docker/daemon.json", engine.toString(), 0600));
        });
        registry.proxy().ifPresent(proxy -> {
            String exports = "export HTTP_PROXY=%1$s\nexport HTTPS_PROXY=%1$s\n".formatted(JobFile.quoted(proxy));
            files.add(new MachineFile(PROXY, exports, 0600));
        });
        files.add(new MachineFile("/etc/nomad.d/own-job.hcl", agent.toString(), 0600));
        return files;
    }

    /** Names only: values may be secrets. */
    @Override
    public String toString() {
        return "JobNeeds[consulKeys=" + consulKeys.keySet() + ", nomadVariables=" + nomadVariables.keySet()
                + ", hostVolumes=" + hostVolumes.keySet() + "]";
    }

    /**
     * How the clients' Docker engines get images.
     *
     * @param mirror a mirror of Docker Hub, such as {@code https://mirror.example}
     * @param login the file that {@code docker login} writes, {@code ~/.docker/config.json}
     * @param proxy for HTTP and HTTPS, such as {@code http://proxy.example:3128}
     */
    public record Registry(Optional<String> mirror, Optional<Path> login, Optional<String> proxy) {
        boolean isGiven() {
            return mirror.isPresent() || login.isPresent() || proxy.isPresent();
        }

        /** Only the login file: the URLs may contain passwords. */
        @Override
        public String toString() {
            return "Registry[login=" + login + "]";
        }
    }

    /** The meta and the payload that a parameterized job is dispatched with. */
    public record Dispatch(Map<String, String> meta, Optional<Path> payload) {
        public Dispatch {
            meta = Map.copyOf(meta);
        }

        /** Names only: values may be secrets. */
        @Override
        public String toString() {
            return "Dispatch[meta=" + meta.keySet() + ", payload=" + payload + "]";
        }
    }
}
