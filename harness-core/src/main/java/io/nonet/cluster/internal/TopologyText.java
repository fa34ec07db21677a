package io.nonet.cluster.internal;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.NodeVersion;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.topology.names.internal.AllowList;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.ConsulAccess;
import io.nonet.topology.profiles.internal.WithheldSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts topologies to and from the JSON text in which a running cluster's labels store them. */
public final class TopologyText {
    private static final ObjectMapper JSON = new ObjectMapper();

    private TopologyText() {}

    /** Writes a topology, with the subnet that the cluster got. */
    public static String write(Topology topology, Addresses addresses) {
        ObjectNode label = JSON.createObjectNode()
                .put("datacenter", topology.datacenter())
                .put("region", topology.region())
                .put("subnet", addresses.subnet().toString())
                .put("consul", topology.versions().consul())
                .put("nomad", topology.versions().nomad())
                .put("raft-multiplier", topology.raftMultiplier());
        label.set("drivers", JSON.valueToTree(topology.drivers()));
        label.set("node-versions", JSON.valueToTree(topology.nodeVersions()));
        topology.named().stream()
                .sorted()
                .forEach(agent -> label.withArray("named-versions").add(agent.name()));
        if (topology.acl()) {
            label.put("acl", true);
        }
        if (topology.plainApi()) {
            label.put("plain-api", true);
        }
        if (topology.offline()) {
            label.put("offline", true);
        }
        topology.allow().forEach(label.putArray("allow")::add);
        if (topology.connect()) {
            label.put("connect", true);
        }
        if (topology.vault()) {
            label.put("vault", topology.vaultVersion());
        }
        if (topology.clientDisks()) {
            label.put("client-disks", true);
        }
        AgentProfiles.of(topology).ifPresent(like -> write(like, label.putObject("like")));
        LeftOutSettings.unknown(topology)
                .forEach(note -> label.withObjectProperty("like")
                        .withArrayProperty("unknown-keys")
                        .addObject()
                        .put("agent", note.agent().name())
                        .put("place", note.place())
                        .put("key", note.key()));
        ArrayNode nodes = label.putArray("nodes");
        topology.nodes().forEach(node -> write(node, nodes.addObject()));
        for (List<NodeSpec> earlier : topology.earlierNodes()) {
            ArrayNode then = label.withArray("earlier-nodes").addArray();
            earlier.forEach(node -> write(node, then.addObject()));
        }
        if (!addresses.equals(Addresses.assign(topology, addresses.subnet()))) {
            label.set("addresses", JSON.valueToTree(addresses.byNode()));
        }
        return label.toString();
    }

    private static void write(AgentProfiles like, ObjectNode json) {
        like.lackingAccess().stream()
                .sorted()
                .forEach(access -> json.withArray("lacking-access").add(access.name()));
        ArrayNode profiles = json.put("folder", like.folder()).putArray("profiles");
        for (AgentProfiles.Profile profile : like.profiles()) {
            ArrayNode nodes = profiles.addObject()
                    .put("agent", profile.agent().name())
                    .put("hcl", profile.hcl())
                    .putArray("nodes");
            profile.nodes().forEach(node -> write(node, nodes.addObject()));
        }
    }

    private static AgentProfiles like(JsonNode json) {
        return new AgentProfiles(
                json.required("folder").asText(),
                valuesOf(json.required("profiles"))
                        .map(profile -> new AgentProfiles.Profile(
                                Agent.valueOf(profile.required("agent").asText()),
                                valuesOf(profile.required("nodes"))
                                        .map(TopologyText::node)
                                        .toList(),
                                profile.required("hcl").asText()))
                        .toList(),
                valuesOf(json.path("unknown-keys"))
                        .map(key -> AgentProfiles.Note.ofUnknownKey(
                                Agent.valueOf(key.required("agent").asText()),
                                key.required("place").asText(),
                                key.required("key").asText()))
                        .toList(),
                WithheldSettings.NOTHING,
                valuesOf(json.path("lacking-access"))
                        .map(name -> ConsulAccess.valueOf(name.asText()))
                        .collect(Collectors.toSet()));
    }

    /** A node of one role needs only its name and that role. */
    private static void write(NodeSpec node, ObjectNode json) {
        json.put("name", node.name()).put("role", node.role().name());
        if (node.equals(new NodeSpec(node.name(), node.role()))) {
            return;
        }
        node.runs().forEach(json.putArray("runs")::add);
        ClientSettings client = node.client();
        client.datacenter().ifPresent(name -> json.put("datacenter", name));
        client.nodeClass().ifPresent(name -> json.put("class", name));
        client.pool().ifPresent(name -> json.put("pool", name));
        client.cpu().ifPresent(megahertz -> json.put("cpu", megahertz));
        client.memory().ifPresent(megabytes -> json.put("memory", megabytes));
        json.put("privileged", client.privileged());
        json.set("meta", JSON.valueToTree(client.meta()));
        json.set("drivers", JSON.valueToTree(client.drivers()));
        json.set("host-volumes", JSON.valueToTree(client.hostVolumes()));
        json.set("host-networks", JSON.valueToTree(client.hostNetworks()));
        json.set("capabilities", JSON.valueToTree(client.capabilities()));
    }

    private static NodeSpec node(JsonNode json) {
        String name = json.required("name").asText();
        if (!json.has("runs")) {
            return new NodeSpec(name, Role.valueOf(json.required("role").asText()));
        }
        return new NodeSpec(
                name,
                list(json, "runs", String[].class),
                new ClientSettings(
                        Optional.ofNullable(json.get("datacenter")).map(JsonNode::asText),
                        Optional.ofNullable(json.get("class")).map(JsonNode::asText),
                        Optional.ofNullable(json.get("pool")).map(JsonNode::asText),
                        JSON.convertValue(json.required("meta"), new TypeReference<Map<String, String>>() {}),
                        Set.copyOf(list(json, "drivers", Driver[].class)),
                        list(json, "host-volumes", HostVolume[].class),
                        list(json, "host-networks", String[].class),
                        Optional.ofNullable(json.get("cpu")).stream()
                                .mapToInt(JsonNode::asInt)
                                .findFirst(),
                        Optional.ofNullable(json.get("memory")).stream()
                                .mapToInt(JsonNode::asInt)
                                .findFirst(),
                        json.path("privileged").asBoolean(),
                        list(json, "capabilities", String[].class)));
    }

    private static <T> List<T> list(JsonNode json, String field, Class<T[]> type) {
        return List.of(JSON.convertValue(json.required(field), type));
    }

    /** Reads the topology of a running cluster; empty if the text is null or not in this format. */
    public static Optional<Topology> read(String cluster, @Nullable String text) {
        // Its tasks reach everything if it was launched before there was such a field.
        return read(cluster, text, List.of(AllowList.ALL));
    }

    /** @param unstated what it allows if the text does not say */
    static Optional<Topology> read(String cluster, @Nullable String text, List<String> unstated) {
        if (text == null) {
            return Optional.empty();
        }
        try {
            ObjectNode label = JSON.readValue(text, ObjectNode.class);
            return Optional.of(new Topology(
                    cluster,
                    label.path("datacenter").asText(),
                    label.path("region").asText(),
                    Optional.of(Subnet.parse(label.path("subnet").asText())),
                    valuesOf(label.path("nodes")).map(TopologyText::node).toList(),
                    new Versions(
                            label.path("consul").asText(), label.path("nomad").asText()),
                    Set.of(JSON.convertValue(label.withArray("named-versions"), Agent[].class)),
                    label.path("raft-multiplier").asInt(),
                    Set.of(JSON.convertValue(label.withArray("drivers"), Driver[].class)),
                    List.of(),
                    // Empty if there is no such field, as in labels that an older version wrote.
                    List.of(JSON.convertValue(label.withArray("node-versions"), NodeVersion[].class)),
                    label.path("acl").asBoolean(),
                    label.path("plain-api").asBoolean(),
                    label.path("offline").asBoolean(),
                    label.has("allow") ? list(label, "allow", String[].class) : unstated,
                    label.path("connect").asBoolean(),
                    label.has("vault"),
                    label.path("vault").asText(Versions.DEFAULT_VAULT),
                    label.path("client-disks").asBoolean(),
                    valuesOf(label.path("earlier-nodes"))
                            .map(nodes ->
                                    valuesOf(nodes).map(TopologyText::node).toList())
                            .toList(),
                    Optional.ofNullable(label.get("like")).map(TopologyText::like)));
        } catch (JsonProcessingException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** The addresses in a text from which this topology was read. */
    public static Addresses addresses(Topology topology, String text) {
        Subnet subnet = topology.subnet().orElseThrow();
        try {
            JsonNode byNode = JSON.readTree(text).path("addresses");
            return byNode.isMissingNode()
                    ? Addresses.assign(topology, subnet)
                    : new Addresses(subnet, JSON.convertValue(byNode, new TypeReference<Map<String, String>>() {}));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Expected the text of a topology", e);
        }
    }
}
