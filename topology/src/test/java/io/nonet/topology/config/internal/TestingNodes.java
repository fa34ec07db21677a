package io.nonet.topology.config.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.NodeRendering;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;

/** Renders the configuration of nodes in 10.83.7.0/24, and reads JSON. */
public final class TestingNodes {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private TestingNodes() {}

    static Addresses addresses(Topology topology) {
        return Addresses.assign(topology, Subnet.parse("10.83.7.0/24"));
    }

    public static Rendered files(Topology topology, String name) {
        return new Rendered(topology, topology.node(name));
    }

    /** The files of a node, with one gossip key, and with {@code secret-of-NAME} for each token. */
    public record Rendered(Topology topology, NodeSpec node) {
        Map<String, NodeFiles.Text> all(String gossipKey) {
            return NodeRendering.render(topology, node, addresses(topology), new NodeFiles.Secrets() {
                @Override
                public String gossipKey(Agent agent) {
                    return gossipKey;
                }

                @Override
                public String token(String name) {
                    return "secret-of-" + name;
                }
            });
        }

        String text(String path) {
            return all("").get(path).content();
        }

        String consul(String gossipKey) {
            return all(gossipKey).get(NodeFiles.CONSUL).content();
        }

        String nomad(String gossipKey) {
            return all(gossipKey).get(NodeFiles.NOMAD).content();
        }

        public String environment() {
            return text(NodeFiles.ENVIRONMENT);
        }

        String proxies() {
            return text("/etc/nonet/link/toxiproxy.json");
        }

        String packetFilter() {
            return text("/etc/nonet/link/rules.nft");
        }
    }

    static Topology smallest() {
        return Topology.builder()
                .consulServers(1)
                .nomadServers(1)
                .nomadClients(1)
                .build();
    }

    public static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON: " + text, e);
        }
    }

    static List<String> texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
