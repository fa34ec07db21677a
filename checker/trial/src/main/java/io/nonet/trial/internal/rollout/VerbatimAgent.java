package io.nonet.trial.internal.rollout;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.internal.ConsulNames;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationReader.Piece;
import io.nonet.topology.settings.internal.SettingTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The user's own configuration files of an agent that runs them verbatim. It also tells which site-specific settings, such as ports
 * and ACLs, take effect on the test node.
 *
 * <p>Equal tokens share one placeholder, and a new gossip key becomes another of Nonet's. Today's data folder, {@code node_name} and {@code ports.dns}
 * map to the node's own; any other value maps to an empty folder, a new name and another port. Addresses of agents become those of the
 * nodes, with the user's port. Other ports, the switches of TLS and gossip, and {@code domain} stay as they are.
 *
 * @param stated all settings of these texts
 * @param today those of the same agent before the change
 * @param callsOwnConsul whether Consul follows the user's files, too, so that Nomad can call it as they say
 */
record VerbatimAgent(
        Agent agent, List<AgentText> texts, AgentSettings stated, AgentSettings today, boolean callsOwnConsul) {
    static final String TOKEN =
            "acl\\.tokens\\.(agent|default|dns|initial_management|master)|acl_(agent_|master_)?token|consul\\.token";
    static final String GOSSIP_KEY = "(server\\.)?encrypt";
    static final String ADDRESS = "consul\\.(grpc_)?address";
    static final String CERTIFICATE = "((tls|tls\\.\\w+|consul)\\.)?((grpc_)?ca_file|ca_path|cert_file|key_file)";
    /** Lists of servers. Nonet writes their addresses itself, with the user's port. */
    static final String JOIN = "(server\\.|\\w+\\.server_join\\.)?(retry|start)_join|client\\.servers";

    /** The folders with an agent's state, each with its place in {@code data_dir} if no file names it. */
    static final Map<String, String> FOLDERS =
            Map.of("data_dir", "", "server.data_dir", "/server", "client.state_dir", "/client");

    /** Their values are the site's, and get stand-ins. */
    private static final Pattern REPLACED = Pattern.compile(String.join(
            "|",
            TOKEN,
            GOSSIP_KEY,
            ADDRESS,
            CERTIFICATE,
            "node_name|acl_datacenter|(server\\.)?data_dir|client\\.state_dir"));

    /** Their values are switches, numbers or choices. */
    private static final Pattern KEPT = Pattern.compile("acl\\.enabled|encrypt_verify_\\w+|ports\\.\\w+"
            + "|(tls\\.(\\w+\\.)?)?(verify_\\w+|tls_\\w+|use_auto_cert)|tls\\.(http|rpc|rpc_upgrade_mode)"
            + "|enable_agent_tls_for_checks|auto_encrypt\\.(allow_)?tls"
            + "|consul\\.(verify_|share_)?ssl|client\\.template\\.use_client_consul_token");

    private static final Pattern PORT = Pattern.compile("^[^ ]*(?<!:):(\\d{1,5})/?$");

    /** Whether the agent gets this setting of the site, as it is or with a stand-in. */
    boolean follows(String key) {
        return (REPLACED.matcher(key).matches() || KEPT.matcher(key).matches())
                && (callsOwnConsul || !key.matches("consul\\..*|.*use_client_consul_token"));
    }

    static boolean keepsItsValue(String key) {
        return KEPT.matcher(key).matches();
    }

    /** Whether a template leaves open how the agent is secured or reached. A missing secret or path does not matter. */
    boolean isOpen() {
        return texts.stream()
                .anyMatch(text -> ConfigurationReader.pieces(text.file(), text.text()).stream()
                        .filter(piece -> follows(piece.setting().key()))
                        .anyMatch(piece -> isOpen(text, piece)));
    }

    private static boolean isOpen(AgentText text, Piece piece) {
        AgentSetting setting = piece.setting();
        return !text.line(setting.line()).conditions().isEmpty()
                || (keepsItsValue(setting.key()) && !setting.text().matches("[\\w, -]*"));
    }

    /** Whether a version has all the site's settings that the agent follows. */
    boolean suits(String version) {
        return stated.values()
                .filter(setting -> follows(setting.key()))
                .flatMap(setting -> SettingTable.find(agent, setting).stream())
                .allMatch(row -> row.versions().contains(version));
    }

    boolean hasAcls() {
        return stated.isOn("acl.enabled", stated.has("acl_datacenter"));
    }

    Optional<String> gossipKey() {
        return stated.text(agent == Agent.CONSUL ? "encrypt" : "server.encrypt").filter(key -> !key.isEmpty());
    }

    /** Today's place is Nonet's usual one, and any other is empty. */
    String folder(String key) {
        String usual = "/var/lib/" + agent.label();
        return (folder(stated, key).equals(folder(today, key)) ? usual : usual + "-next")
                + FOLDERS.getOrDefault(key, "");
    }

    private static String folder(AgentSettings settings, String key) {
        return settings.text(key)
                .orElse(settings.text("data_dir").orElse("").replaceFirst("/+$", "") + FOLDERS.getOrDefault(key, ""))
                .replaceFirst("/+$", "");
    }

    /** Returns the node's name in Consul. Today's is that of the node, whatever the files say. */
    String name(NodeSpec node) {
        return stated.text("node_name").equals(today.text("node_name")) ? node.name() : ConsulNames.renamed(node);
    }

    /** The nodes' resolver asks at today's, as the user's would. */
    int dnsPort() {
        int usual = Port.CONSUL_DNS.number();
        int own = port(stated, "dns", usual);
        return own < 0 ? own : own == port(today, "dns", usual) ? usual : usual + 1;
    }

    int port(String name, int byDefault) {
        return port(stated, name, byDefault);
    }

    private static int port(AgentSettings settings, String name, int byDefault) {
        return settings.text("ports." + name)
                .filter(text -> text.matches("-?\\d{1,5}"))
                .map(Integer::valueOf)
                .orElse(byDefault);
    }

    /** Returns the port of an address, if it has one. */
    static Optional<String> portOf(String address) {
        return PORT.matcher(address).results().findFirst().map(found -> found.group(1));
    }

    /** Leaves out the texts, which have secrets. */
    @Override
    public String toString() {
        return "VerbatimAgent";
    }
}
