package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.LinuxCapabilities;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Configures a node's Nomad agent in client mode, which runs tasks. */
public final class NomadClientAgent extends NomadComponent {
    /** If it exists, the agent's script waits until Consul knows that token. */
    public static final String TOKEN_HEADER = "/etc/nonet/consul-token-header";

    @Override
    public String name() {
        return Role.NOMAD_CLIENT.label();
    }

    @Override
    public List<String> certificateNames(Topology topology, NodeSpec node) {
        return List.of("client." + topology.region() + ".nomad");
    }

    /** Clients fetch ephemeral disks from each other. */
    @Override
    public List<Peers> links(Topology topology) {
        return List.of(
                new Peers(topology.nomadServers(), Port.NOMAD_RPC),
                new Peers(topology.nomadClients(), Port.NOMAD_HTTPS));
    }

    /** Drivers make namespaces and mounts, and can give a task only what the machine has. */
    @Override
    public List<String> capabilities(NodeSpec node) {
        Stream<String> ofTasks =
                node.client().privileged() ? Stream.of(LinuxCapabilities.ALL) : node.client().capabilities().stream();
        return Stream.concat(Stream.of("SYS_ADMIN"), ofTasks.map(name -> name.toUpperCase(Locale.ROOT)))
                .toList();
    }

    /** It registers any task's services, and reads what templates ask for. */
    @Override
    public Map<String, List<String>> consulTokens(Topology topology, NodeSpec node) {
        return Map.of(
                TokenNames.of(Agent.NOMAD, node),
                List.of(
                        ConsulComponent.rule("agent", node.name(), "read"),
                        ConsulComponent.rule("node_prefix", "", "read"),
                        ConsulComponent.rule("service_prefix", "", "write"),
                        ConsulComponent.rule("key_prefix", "", "read")));
    }

    @Override
    public void write(NodeFiles files) {
        super.write(files);
        ObjectNode config = files.configuration(NodeFiles.NOMAD);
        ObjectNode client = config.putObject("client").put("enabled", true);
        ArrayNode servers = client.putArray("servers");
        // An agent that is a server, too, registers at itself and learns the others from the answer. Another server may
        // not listen yet,
        // which would cost up to 30 s; and if they waited for each other, none would start.
        boolean isServer = files.node.is(Role.NOMAD_SERVER);
        List<String> addresses = isServer
                ? List.of(files.address())
                : files.topology.nomadServers().stream()
                        .map(files.addresses::of)
                        .toList();
        addresses.forEach(ip -> servers.add(NodeFiles.endpoint(ip, Port.NOMAD_RPC)));
        Set<Driver> drivers = files.topology.drivers(files.node);
        client.putObject("options")
                // These ask the metadata services of clouds, and would delay the start until they time out.
                .put("fingerprint.denylist", "env_aws,env_gce,env_azure,env_digitalocean")
                .put("driver.allowlist", drivers.stream().map(Driver::label).collect(Collectors.joining(",")));
        putSettings(client, files.node.client(), files.address());
        if (!files.node.client().hostNetworks().isEmpty()
                && VersionFacts.HOST_NETWORK_HIDES_DEFAULT.holdsOn(files.topology, files.node)) {
            putHostNetwork(client, "default", files.address());
        }
        putPlugins(config, drivers, files.node.client());

        files.variable("RUNS_TASKS", "yes");
        files.variable("NOMAD_SERVERS", isServer ? List.of() : addresses);
        List<HostVolume> volumes = files.node.client().hostVolumes();
        if (!volumes.isEmpty()) {
            String paths = volumes.stream().map(volume -> volume.path() + "\n").collect(Collectors.joining());
            files.file("/etc/nonet/host-volumes", paths, NodeFiles.PUBLIC);
        }
        if (files.topology.acl() && files.topology.hasConsul()) {
            String token = files.token(TokenNames.of(Agent.NOMAD, files.node));
            files.file(TOKEN_HEADER, "X-Consul-Token: " + token + "\n", NodeFiles.SECRET);
            if (VersionFacts.TEMPLATES_MAY_USE_TOKEN.holdsOn(files.topology, files.node)) {
                client.putObject("template").put("use_client_consul_token", true);
            }
        }
    }

    private static void putSettings(ObjectNode client, ClientSettings settings, String ip) {
        settings.nodeClass().ifPresent(name -> client.put("node_class", name));
        settings.pool().ifPresent(name -> client.put("node_pool", name));
        settings.cpu().ifPresent(megahertz -> client.put("cpu_total_compute", megahertz));
        settings.memory().ifPresent(megabytes -> client.put("memory_total_mb", megabytes));
        settings.meta()
                .forEach((key, value) -> client.withObjectProperty("meta").put(key, value));
        for (HostVolume volume : settings.hostVolumes()) {
            client.withObjectProperty("host_volume")
                    .putObject(volume.name())
                    .put("path", volume.path())
                    .put("read_only", volume.readOnly());
        }
        for (String network : settings.hostNetworks()) {
            putHostNetwork(client, network, ip);
        }
    }

    private static void putHostNetwork(ObjectNode client, String name, String ip) {
        client.withObjectProperty("host_network").putObject(name).put("cidr", ip + "/32");
    }

    private static void putPlugins(ObjectNode config, Set<Driver> drivers, ClientSettings settings) {
        if (drivers.contains(Driver.RAW_EXEC)) {
            config.withObject("/plugin/raw_exec/config").put("enabled", true);
        }
        if (drivers.contains(Driver.DOCKER)) {
            ObjectNode docker =
                    config.withObject("/plugin/docker/config").put("allow_privileged", settings.privileged());
            docker.putObject("volumes").put("enabled", true);
            // Keep images that no task uses: without access to a registry they could not be pulled again.
            docker.putObject("gc").put("image", false);
        }
        for (Driver driver : List.of(Driver.DOCKER, Driver.EXEC)) {
            if (drivers.contains(driver) && !settings.capabilities().isEmpty()) {
                ArrayNode allowed = config.withObject("/plugin/" + driver.label() + "/config")
                        .putArray("allow_caps");
                Stream.concat(LinuxCapabilities.USUAL.stream(), settings.capabilities().stream())
                        .distinct()
                        .forEach(allowed::add);
            }
        }
    }
}
