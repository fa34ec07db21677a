package io.nonet.topology.file;

import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.NodeVersion;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.ComponentNames;
import io.nonet.topology.profiles.internal.StatedProfile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a topology as a file. */
final class TopologyWriter {
    private final StringBuilder yaml = new StringBuilder();

    private TopologyWriter() {}

    static String write(Topology topology) {
        TopologyWriter writer = new TopologyWriter();
        writer.cluster(topology);
        writer.configuration(topology);
        writer.like(StatedProfile.of(topology));
        return writer.yaml.toString();
    }

    /** Two files may have the same name, so each has a folder. */
    static Map<String, ConfigurationFile> files(Topology topology) {
        Map<String, ConfigurationFile> files = new LinkedHashMap<>();
        topology.configuration()
                .forEach(file -> files.put("agents/" + (files.size() + 1) + "/" + file.plainName(), file));
        return files;
    }

    private void configuration(Topology topology) {
        Map<Agent, List<String>> references = new LinkedHashMap<>();
        files(topology).forEach((path, file) -> {
            List<String> ofAgent = references.computeIfAbsent(file.agent(), any -> new ArrayList<>());
            if (Stream.of(Role.values()).filter(file.agent()::runsOn).allMatch(file.roles()::contains)) {
                ofAgent.add(path);
            } else {
                file.roles().forEach(role -> ofAgent.add(role.label() + "=" + path));
            }
        });
        if (!references.isEmpty()) {
            line(0, "configuration", "");
            references.forEach((agent, paths) -> line(1, agent.label(), list(paths.stream())));
        }
    }

    private void like(List<StatedProfile> profiles) {
        if (!profiles.isEmpty()) {
            line(0, "like", "");
        }
        for (StatedProfile profile : profiles) {
            line(1, "- nodes", list(profile.nodes().stream()));
            line(2, profile.agent().label(), profile.settings().isEmpty() ? quoted("") : "|");
            yaml.append(profile.settings().indent(6));
        }
    }

    private void cluster(Topology topology) {
        Topology usual = Topology.nineNodes();
        unless(usual.name(), "name", topology.name());
        unless(usual.datacenter(), "datacenter", topology.datacenter());
        unless(usual.region(), "region", topology.region());
        topology.subnet().ifPresent(subnet -> line(0, "subnet", quoted(subnet.toString())));
        if (topology.raftMultiplier() != usual.raftMultiplier()
                && topology.like().isEmpty()) {
            line(0, "raft-multiplier", topology.raftMultiplier());
        }
        if (!topology.drivers().equals(usual.drivers())) {
            line(0, "drivers", list(topology.drivers().stream().map(Driver::label)));
        }
        for (Agent agent : Agent.values()) {
            if (!topology.agents().contains(agent)) {
                line(0, agent.label(), false);
            }
        }
        flag(0, "acl", topology.acl());
        flag(0, "plain-api", topology.plainApi());
        flag(0, "offline", topology.offline());
        if (!topology.allow().isEmpty()) {
            line(0, "allow", list(topology.allow().stream()));
        }
        flag(0, "connect", topology.connect());
        flag(0, "vault", topology.vault());
        flag(0, "client-disks", topology.clientDisks());
        List<Agent> named =
                Stream.of(Agent.values()).filter(topology::namesVersion).toList();
        boolean namesVault = topology.vault() || !topology.vaultVersion().equals(usual.vaultVersion());
        if (!named.isEmpty() || namesVault) {
            line(0, "versions", "");
        }
        for (Agent agent : named) {
            Stream<String> others = topology.nodeVersions().stream()
                    .filter(other -> other.agent() == agent)
                    .map(NodeVersion::toString);
            line(
                    1,
                    agent.label(),
                    list(Stream.concat(Stream.of(topology.versions().of(agent)), others)));
        }
        if (namesVault) {
            line(1, "vault", quoted(topology.vaultVersion()));
        }
        line(0, "groups", "");
        Map<String, Integer> numbers = new HashMap<>();
        for (List<NodeSpec> alike : groups(topology.nodes())) {
            String kind = alike.get(0).role().label() + "s";
            int number = numbers.merge(kind, 1, Integer::sum);
            line(1, number == 1 ? kind : kind + "-" + number, "");
            line(2, "names", list(alike.stream().map(NodeSpec::name)));
            line(
                    2,
                    "runs",
                    list(alike.get(0).runs().stream().filter(name -> !name.equals(ComponentNames.CONSUL_CLIENT))));
            client(alike.get(0).client());
        }
    }

    /** Neighbours that differ only in their names. */
    private static List<List<NodeSpec>> groups(List<NodeSpec> nodes) {
        List<List<NodeSpec>> groups = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSpec node = nodes.get(i);
            if (i == 0
                    || !nodes.get(i - 1).runs().equals(node.runs())
                    || !nodes.get(i - 1).client().equals(node.client())) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(node);
        }
        return groups;
    }

    private void client(ClientSettings client) {
        client.datacenter().ifPresent(name -> line(2, "datacenter", quoted(name)));
        client.nodeClass().ifPresent(name -> line(2, "class", quoted(name)));
        client.pool().ifPresent(name -> line(2, "pool", quoted(name)));
        if (!client.meta().isEmpty()) {
            line(2, "meta", "");
            client.meta().forEach((key, value) -> line(3, quoted(key), quoted(value)));
        }
        if (!client.drivers().isEmpty()) {
            line(2, "drivers", list(client.drivers().stream().map(Driver::label)));
        }
        if (!client.hostVolumes().isEmpty()) {
            line(2, "host-volumes", "");
            for (HostVolume volume : client.hostVolumes()) {
                String path = quoted(volume.path());
                line(3, quoted(volume.name()), volume.readOnly() ? "{path: " + path + ", read-only: true}" : path);
            }
        }
        if (!client.hostNetworks().isEmpty()) {
            line(2, "host-networks", list(client.hostNetworks().stream()));
        }
        client.cpu().ifPresent(megahertz -> line(2, "cpu", megahertz));
        client.memory().ifPresent(megabytes -> line(2, "memory", megabytes));
        flag(2, "privileged", client.privileged());
        if (!client.capabilities().isEmpty()) {
            line(2, "capabilities", list(client.capabilities().stream()));
        }
    }

    private void unless(String usual, String key, String value) {
        if (!value.equals(usual)) {
            line(0, key, quoted(value));
        }
    }

    private void flag(int depth, String key, boolean isSet) {
        if (isSet) {
            line(depth, key, true);
        }
    }

    private void line(int depth, String key, Object value) {
        yaml.append(("  ".repeat(depth) + key + ": " + value).stripTrailing()).append('\n');
    }

    private static String list(Stream<String> texts) {
        return texts.map(TopologyWriter::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    /** No text of a topology has control characters. */
    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
