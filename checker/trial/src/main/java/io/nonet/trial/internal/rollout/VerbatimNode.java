package io.nonet.trial.internal.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.internal.ClientDisk;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.StandInText;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.internal.UserBehaviour;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.settings.internal.SettingTable;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Writes the user's own configuration files onto one node, and removes from Nonet's file the settings that only
 * those may decide. Site-specific values are replaced in place. Settings that Nonet makes itself, such as addresses, and those that must
 * not run here, such as watches, are blanked out.
 */
record VerbatimNode(StandInTokens tokens, List<String> newKeys, VerbatimAgent written, NodeFiles files) {
    /** Has only the authority's certificate. {@link ApiProxy} makes it. */
    static final String CA_FOLDER = "/etc/nonet/authorities";

    private static final int KEY_SIZE = 32;

    void write() {
        Agent agent = written.agent();
        if (agent == Agent.CONSUL) {
            leaveToConsulsFiles(files.configuration(NodeFiles.CONSUL));
        } else {
            leaveToNomadsFiles(files.configuration(NodeFiles.NOMAD));
        }
        int number = 0;
        for (AgentText source : written.texts()) {
            StandInText text = StandInText.forNode(source, this::keeps, this::standIn);
            files.file(
                    NodeFiles.behaviour(agent, ++number, source.file()).replaceFirst("hcl$", text.ending()),
                    text.text() + "\n",
                    NodeFiles.SECRET);
        }
    }

    private void leaveToConsulsFiles(ObjectNode config) {
        config.remove(List.of("encrypt", "tls", "acl"));
        config.put("node_name", written.name(files.node)).put("data_dir", written.folder("data_dir"));
        config.putObject("ports").put("dns", written.dnsPort());
        config.withObject("/addresses").put("http", "127.0.0.1 " + files.address());
        if (files.node.is(Role.CONSUL_SERVER)) {
            // It has no effect until the files turn ACLs on.
            config.withObject("/acl/tokens").put("initial_management", files.token(TokenNames.operator(Agent.CONSUL)));
        }
        statedPort("retry_join", "start_join").ifPresent(port -> setPort(config.path("retry_join"), port));
    }

    private void leaveToNomadsFiles(ObjectNode config) {
        config.remove(List.of("tls", "acl"));
        config.put("data_dir", written.folder("data_dir"));
        if (config.get("server") instanceof ObjectNode server) {
            server.remove("encrypt");
            setPort(
                    server.at("/server_join/retry_join"),
                    joinPort(
                            "serf",
                            Port.NOMAD_SERF,
                            "server.server_join.retry_join",
                            "server.server_join.start_join",
                            "server.retry_join",
                            "server.start_join"));
        }
        if (config.get("client") instanceof ObjectNode client) {
            // Nonet looks at the tasks there.
            client.put("alloc_dir", ClientDisk.FOLDER);
            String port = joinPort("rpc", Port.NOMAD_RPC, "client.servers", "client.server_join.retry_join");
            setPort(client.path("servers"), port);
            setPort(client.at("/server_join/retry_join"), port);
            if (written.callsOwnConsul()) {
                client.remove("template");
            }
        }
        if (written.callsOwnConsul()) {
            config.withObject("/consul")
                    .remove(List.of("address", "grpc_address", "ssl", "ca_file", "cert_file", "key_file", "token"));
        }
    }

    /** Where the files have no list of servers, Nonet's own has the port that this agent would have as a server. */
    private String joinPort(String name, Port usual, String... lists) {
        return statedPort(lists)
                .orElse(Integer.toString(
                        written.stated().has(lists) ? usual.number() : written.port(name, usual.number())));
    }

    private Optional<String> statedPort(String... lists) {
        return Arrays.stream(lists)
                .flatMap(key -> written.stated().texts(key).stream())
                .flatMap(address -> VerbatimAgent.portOf(address).stream())
                .findFirst();
    }

    private static void setPort(JsonNode addresses, String port) {
        if (addresses instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, list.get(i).asText().replaceFirst("(:\\d+)?$", ":" + port));
            }
        }
    }

    /** Whether a setting stays in the file. It may be a key with a value, or a block. */
    private boolean keeps(AgentSetting setting) {
        if (written.follows(setting.key())) {
            // Only a text gets a stand-in.
            return !setting.key().equals("ports.dns")
                    && (VerbatimAgent.keepsItsValue(setting.key()) || setting.form() == AgentSetting.Form.TEXT);
        }
        return !UserBehaviour.staysAway(files, written.agent(), setting)
                && SettingTable.find(written.agent(), setting)
                        .filter(row -> row.treatment() == SettingTable.Treatment.HONOURED)
                        .isPresent()
                && !MissingValue.isIn(setting.text());
    }

    /** Empty if a text stays as it is. */
    private Optional<String> standIn(AgentSetting setting) {
        String key = setting.key();
        String value = setting.text();
        if (key.matches("(node_meta|ui\\.label)\\..*")) {
            return Optional.of(AgentProfiles.of(files.topology)
                    .orElseThrow()
                    .settings(written.agent(), files.node)
                    .text(key)
                    .orElse(""));
        }
        if (!written.follows(key) || VerbatimAgent.keepsItsValue(key) || value.isEmpty()) {
            return Optional.empty();
        }
        if (key.matches(VerbatimAgent.TOKEN)) {
            return Optional.of(files.token(tokens.nameOf(value)));
        } else if (key.matches(VerbatimAgent.GOSSIP_KEY)) {
            return Optional.of(gossipKey(value));
        } else if (key.matches(VerbatimAgent.ADDRESS)) {
            return Optional.of(value.replaceFirst("(?s)^(https?://)?.*", "$1") + "127.0.0.1:"
                    + VerbatimAgent.portOf(value).orElse(key.contains("grpc") ? "8502" : "8500"));
        }
        return Optional.of(
                switch (key.substring(key.lastIndexOf('.') + 1)) {
                    case "ca_file", "grpc_ca_file" -> NodeFiles.CA_FILE;
                    case "ca_path" -> CA_FOLDER;
                    case "cert_file" -> NodeFiles.CERTIFICATE_FILE;
                    case "key_file" -> NodeFiles.KEY_FILE;
                    case "node_name" -> written.name(files.node);
                    case "acl_datacenter" -> files.topology.datacenter();
                    default -> written.folder(key);
                });
    }

    private String gossipKey(String value) {
        byte[] key = Arrays.copyOf(Base64.getDecoder().decode(files.gossipKey(written.agent())), KEY_SIZE);
        key[0] = (byte) (key[0] + newKeys.indexOf(value) + 1);
        return Base64.getEncoder().encodeToString(key);
    }
}
