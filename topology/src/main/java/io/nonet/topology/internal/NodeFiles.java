package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the configuration files that each {@link Component} of one node writes, and gives the components the node's addresses and
 * secrets. Not thread-safe.
 */
public final class NodeFiles {
    public static final String CA_FILE = "/etc/nonet/tls/ca.pem";
    public static final String CERTIFICATE_FILE = "/etc/nonet/tls/node.pem";
    public static final String KEY_FILE = "/etc/nonet/tls/node-key.pem";
    public static final String ENVIRONMENT = "/etc/nonet/machine.env";
    public static final String CONSUL = "/etc/consul.d/consul.json";
    public static final String NOMAD = "/etc/nomad.d/nomad.json";
    public static final int SECRET = 0600;
    public static final int PUBLIC = 0644;
    static final int EXECUTABLE = 0755;

    /** Room for the links of the largest cluster. */
    private static final String LINK_PORTS = "20000-20499";

    public final Topology topology;
    public final NodeSpec node;
    public final Addresses addresses;
    /** All links that go through the node's Toxiproxy. */
    final List<ListenedLink> links;
    /** Ports of components, which Nomad must not give to tasks. */
    final Set<String> reservedPorts = new LinkedHashSet<>();
    /** What Nomad waits for at each start: arguments of the image's {@code wait-for}, joined by colons, such as {@code port:8501}. */
    public final Set<String> beforeNomad = new LinkedHashSet<>();

    private final Secrets secrets;
    private final Map<String, String> variables = new LinkedHashMap<>();
    private final Map<String, ObjectNode> configurations = new LinkedHashMap<>();
    private final Map<String, Text> files = new LinkedHashMap<>();

    /** The secrets of a cluster that go into configurations. */
    public interface Secrets {
        String gossipKey(Agent agent);

        /** The token with one of the {@link TokenNames}. */
        String token(String name);
    }

    /** The content of a file, with its permission bits. */
    public record Text(String content, int mode) {
        /** Leaves out the content, which may be a secret. */
        @Override
        public String toString() {
            return "Text[%d characters]".formatted(content.length());
        }
    }

    NodeFiles(Topology topology, NodeSpec node, Addresses addresses, List<ListenedLink> links, Secrets secrets) {
        this.topology = topology;
        this.node = node;
        this.addresses = addresses;
        this.links = links;
        this.secrets = secrets;
    }

    /** Returns all files by their paths. Call it once, after everything was added. */
    public Map<String, Text> finish() {
        StringBuilder environment = new StringBuilder();
        variables.forEach((name, value) ->
                environment.append(name).append('=').append(value).append('\n'));
        file(ENVIRONMENT, environment.toString(), PUBLIC);
        // The agents' JSON parser takes a quotation mark after "${" for part of the text.
        configurations.forEach(
                (path, json) -> file(path, json.toPrettyString().replace("${", "\\u0024{") + "\n", SECRET));
        return files;
    }

    /** One of the user's files with only its behaviour. An agent reads these in their order, right after Nonet's own. */
    public static String behaviour(Agent agent, int number, String name) {
        String plain =
                name.replaceFirst("(?s).*/", "").replaceFirst("(?s)\\..*", "").replaceAll("[^\\w-]", "_");
        return "/etc/%1$s.d/%1$s.production.%2$03d-%3$.40s.hcl".formatted(agent.label(), number, plain);
    }

    /** The file after those, with what Nonet needs of the blocks that they would replace, such as the drivers'. */
    public static String behaviour(Agent agent) {
        return "/etc/%1$s.d/%1$s.production.hcl".formatted(agent.label());
    }

    /** The text of a user's file on a node. Its reserved ports replace Nonet's, so it gets those of the links, which are among the dynamic ones. */
    public static String textOf(ConfigurationFile file) {
        return file.text().replaceAll("(?i)\\breserved_ports\"?\\s*[=:]\\s*\"(?= *\\d)", "$0" + LINK_PORTS + ",");
    }

    /** The variable of {@link #ENVIRONMENT} with the version of an agent. */
    public static String versionVariable(Agent agent) {
        return agent.name() + "_VERSION";
    }

    public String address() {
        return addresses.of(node);
    }

    /** The addresses of these nodes without this one: an agent that joined only itself would find the others late. */
    List<String> addressesOfOthers(List<NodeSpec> nodes) {
        return nodes.stream()
                .filter(other -> !other.equals(node))
                .map(addresses::of)
                .toList();
    }

    public String gossipKey(Agent agent) {
        return secrets.gossipKey(agent);
    }

    public String token(String name) {
        return secrets.token(name);
    }

    /** A JSON file that only root can read. Several components may add to the same one. */
    public ObjectNode configuration(String path) {
        return configurations.computeIfAbsent(path, _ -> JsonNodeFactory.instance.objectNode());
    }

    public void file(String path, String content, int mode) {
        files.put(path, new Text(content, mode));
    }

    public void remove(String path) {
        files.remove(path);
    }

    /** Adds to a file that everybody can read. */
    void append(String path, String content) {
        files.merge(path, new Text(content, PUBLIC), (old, more) -> new Text(old.content() + content, PUBLIC));
    }

    /** Sets a variable for the start scripts. The value is not quoted, so it must be nothing that a shell expands. */
    void variable(String name, String value) {
        variables.put(name, value);
    }

    public void variable(String name, Collection<String> words) {
        variable(name, "'" + String.join(" ", words) + "'");
    }

    /** Adds a supervised service that is not in the image, with its log. */
    void service(String name, String script) {
        file("/etc/service/" + name + "/run", "#!/bin/sh\nexec 2>&1\n" + script, EXECUTABLE);
        file("/etc/service/" + name + "/log/run", "#!/bin/sh\nexec svlogd /var/log/nonet/" + name + "\n", EXECUTABLE);
        file("/var/log/nonet/" + name + "/config", "s1000000\nn5\n", PUBLIC);
    }

    /** Gives the operator's token to the agent's command on this node, for {@code nonet exec}. Tasks do not get it. */
    void operatorToken(Agent agent, String variable) {
        String token = token(TokenNames.operator(agent));
        file(
                "/etc/nonet/operator-" + agent.label() + ".env",
                "export %1$s=${%1$s-%2$s}\n".formatted(variable, token),
                SECRET);
    }

    static ObjectNode putCertificates(ObjectNode tls) {
        return tls.put("ca_file", CA_FILE).put("cert_file", CERTIFICATE_FILE).put("key_file", KEY_FILE);
    }

    static String endpoint(String ip, Port port) {
        return ip + ":" + port.number();
    }

    /** The script that an agent's service runs before each start. */
    public static String startScript(Agent agent) {
        return "/etc/nonet/" + agent.label() + "-start.sh";
    }
}
