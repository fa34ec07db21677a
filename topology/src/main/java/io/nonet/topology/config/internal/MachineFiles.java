package io.nonet.topology.config.internal;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.ConsulComponent;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.NodeRendering;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.internal.ClusterSecrets;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;

/** Renders the files that turn a bare machine into a node. */
public final class MachineFiles {
    private MachineFiles() {}

    /**
     * All files of one node: certificates, agent configuration, links, and the environment of its start scripts.
     *
     * <p>The user's own files, and files with a private key, a gossip key or a token, have mode 0600. The same arguments always give the
     * same files.
     *
     * @throws TopologyException if the node is not in the topology, or has no address or identity
     */
    public static List<MachineFile> render(
            Topology topology, NodeSpec node, Addresses addresses, ClusterSecrets secrets) {
        Map<String, NodeFiles.Text> ofComponents =
                NodeRendering.render(topology, node, addresses, new NodeFiles.Secrets() {
                    @Override
                    public String gossipKey(Agent agent) {
                        return agent == Agent.CONSUL ? secrets.consulGossipKey() : secrets.nomadGossipKey();
                    }

                    @Override
                    public String token(String name) {
                        return requireNonNull(secrets.tokens().get(name), "the token " + name);
                    }
                });
        List<MachineFile> files = new ArrayList<>(certificates(node, secrets));
        ofComponents.forEach((path, text) -> files.add(new MachineFile(path, text.content(), text.mode())));
        files.add(Pulse.FILE);
        for (Agent agent : Agent.values()) {
            files.addAll(userFiles(agent, topology.configurationOf(agent, node)));
        }
        return List.copyOf(files);
    }

    /** The TLS files of a node: the CA certificate, the node's certificate, and its key. */
    public static List<MachineFile> certificates(NodeSpec node, ClusterSecrets secrets) {
        Identity identity = secrets.of(node);
        return List.of(
                new MachineFile(NodeFiles.CA_FILE, secrets.caCertificatePem(), NodeFiles.PUBLIC),
                new MachineFile(NodeFiles.CERTIFICATE_FILE, identity.certificatePem(), NodeFiles.PUBLIC),
                new MachineFile(NodeFiles.KEY_FILE, identity.privateKeyPem(), NodeFiles.SECRET));
    }

    /**
     * The files of a node that contain an agent's version or depend on it, rendered for another version.
     *
     * @param read returns the current content of a file of the node, by its path
     * @throws TopologyException if it is not a version
     */
    public static List<MachineFile> upgrade(Agent agent, String version, UnaryOperator<String> read) {
        // Also checks the version. The other agent's does not matter here.
        Versions versions = Versions.DEFAULT.with(agent, version);
        String environment = read.apply(NodeFiles.ENVIRONMENT)
                .replaceAll(
                        "(?m)^(" + NodeFiles.versionVariable(agent) + "=).*$",
                        "$1" + Matcher.quoteReplacement(version));
        MachineFile changed = new MachineFile(NodeFiles.ENVIRONMENT, environment, NodeFiles.PUBLIC);
        if (agent == Agent.NOMAD) {
            return List.of(changed);
        }
        try {
            ObjectNode config = new JsonMapper().readValue(read.apply(NodeFiles.CONSUL), ObjectNode.class);
            ConsulComponent.setVersionKeys(config, versions);
            return List.of(
                    changed, new MachineFile(NodeFiles.CONSUL, config.toPrettyString() + "\n", NodeFiles.SECRET));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("reading a configuration as JSON", e);
        }
    }

    /**
     * The user's own configuration files. An agent reads the files of its folder in alphabetical order, and later values win. So their
     * names come after those of Nonet's files, including the ones that start scripts write there.
     */
    private static List<MachineFile> userFiles(Agent agent, List<ConfigurationFile> configuration) {
        List<MachineFile> files = new ArrayList<>();
        for (ConfigurationFile file : configuration) {
            String path = "/etc/%s.d/user-%02d-%s".formatted(agent.label(), files.size() + 1, file.plainName());
            files.add(new MachineFile(path, NodeFiles.textOf(file), NodeFiles.SECRET));
        }
        return files;
    }
}
