package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.util.Optional;

/** The configuration that Nomad agents in server mode and in client mode share. One agent may run in both modes. */
abstract class NomadComponent implements Component {
    @Override
    public String service() {
        return Agent.NOMAD.label();
    }

    @Override
    public Optional<Port> api() {
        return Optional.of(Port.NOMAD_HTTPS);
    }

    @Override
    public void write(NodeFiles files) {
        Topology topology = files.topology;
        String ip = files.address();
        files.variable(
                NodeFiles.versionVariable(Agent.NOMAD),
                topology.versions(files.node).nomad());

        ObjectNode config = files.configuration(NodeFiles.NOMAD);
        config.put("name", files.node.name());
        config.put("region", topology.region());
        config.put("datacenter", topology.datacenter(files.node));
        config.put("data_dir", "/var/lib/nomad");
        config.put("bind_addr", ip);
        config.putObject("addresses")
                .put("http", "127.0.0.1 " + ip)
                .put("rpc", ip)
                .put("serf", ip);
        config.putObject("advertise").put("http", ip).put("rpc", ip).put("serf", ip);
        NodeFiles.putCertificates(config.putObject("tls"))
                .put("http", true)
                .put("rpc", true)
                .put("verify_server_hostname", true)
                .put("verify_https_client", true);
        if (topology.acl()) {
            config.putObject("acl").put("enabled", true);
        }
        putConsul(files, config.putObject("consul"));
        config.putObject("ui").put("enabled", true);
        config.put("disable_update_check", true);
        config.put("leave_on_terminate", false);
        config.put("leave_on_interrupt", false);
        config.put("log_level", "INFO");
        files.file("/etc/service/nomad/control/t", stopScript(topology), NodeFiles.EXECUTABLE);
    }

    /** The vendor's unit stops Nomad with SIGINT. Runit sends SIGTERM if this script fails. */
    private static String stopScript(Topology topology) {
        String ifAskedFor = "grep -Eqs '^[^#/]*leave_on_interrupt\"? *[=:] *\"?true' /etc/nomad.d/user-* && ";
        return "#!/bin/sh\n" + (topology.like().isPresent() ? "" : ifAskedFor) + "kill -INT \"$(cat supervise/pid)\"\n";
    }

    /**
     * The Consul agent on this node. For joining, Nomad uses addresses, which work without Consul. Through Consul, a
     * server might find only itself, count the join as successful, and find the others late.
     */
    private static void putConsul(NodeFiles files, ObjectNode consul) {
        NodeFiles.putCertificates(consul)
                .put("address", NodeFiles.endpoint("127.0.0.1", Port.CONSUL_HTTPS))
                .put("ssl", true)
                .put("server_auto_join", false)
                .put("client_auto_join", false);
        if (!files.topology.hasConsul()) {
            consul.put("auto_advertise", false);
        } else if (files.topology.acl()) {
            consul.put("token", files.token(TokenNames.of(Agent.NOMAD, files.node)));
        }
    }
}
