package io.nonet.topology;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Agent configuration keys that users may not set, because Nonet sets them itself or depends on their defaults. */
final class ReservedKeys {
    private static final String REMOVE = ". Remove the key.";
    private static final String ADDRESSES = "Nonet sets addresses and ports for its links, faults and checks" + REMOVE;
    private static final String CERTIFICATES = "Nonet makes each node's certificate and TLS settings" + REMOVE;
    private static final String GOSSIP_KEY = "Nonet creates a gossip key for each cluster" + REMOVE;
    private static final String JOINING = "Nonet makes the agents join the cluster's servers" + REMOVE;
    private static final String FOLDERS =
            "Nonet sets the data directories and reads the agents' databases there" + REMOVE;
    private static final String LEAVING = "an agent that Nonet restarts must stay a member" + REMOVE;
    private static final String ACCESS =
            "Nonet needs tokens for its own requests. Use --acl, or acl: true in the topology file.";
    private static final String OWN_CONSUL = "Nonet connects Nomad to the Consul agent on the same node" + REMOVE;
    private static final String CATALOG = "Nonet looks up Nomad's own services in Consul" + REMOVE;
    private static final String REQUESTS = "it would block Nonet's own requests" + REMOVE;
    private static final String IDENTITY = "each node needs its own ID" + REMOVE;
    private static final String DRIVERS = inTopology("drivers");
    private static final String SERVERS = inTopology("layout, groups, or consul-servers and nomad-servers");

    private static final Map<String, String> CONSUL = new LinkedHashMap<>();
    private static final Map<String, String> NOMAD = new LinkedHashMap<>();

    static {
        reserve(CONSUL, ADDRESSES, "ports", "addresses", "bind_addr", "client_addr", "serf_lan", "serf_wan");
        reserve(CONSUL, ADDRESSES, "advertise_addr", "advertise_addr_ipv4", "advertise_addr_ipv6");
        reserve(CONSUL, ADDRESSES, "advertise_addr_wan", "advertise_addr_wan_ipv4", "advertise_addr_wan_ipv6");
        reserve(CONSUL, CERTIFICATES, "tls", "auto_encrypt", "auto_config");
        reserve(CONSUL, CERTIFICATES, "ca_file", "ca_path", "cert_file", "key_file");
        reserve(CONSUL, CERTIFICATES, "verify_incoming", "verify_incoming_https", "verify_incoming_rpc");
        reserve(CONSUL, CERTIFICATES, "verify_outgoing", "verify_server_hostname", "server_name");
        reserve(CONSUL, CERTIFICATES, "tls_min_version", "tls_cipher_suites", "tls_prefer_server_cipher_suites");
        reserve(CONSUL, "the servers' certificates are for Consul's default domain" + REMOVE, "domain");
        reserve(CONSUL, GOSSIP_KEY, "encrypt", "encrypt_verify_incoming", "encrypt_verify_outgoing");
        reserve(CONSUL, JOINING, "retry_join", "retry_interval", "retry_max", "start_join");
        reserve(CONSUL, JOINING, "retry_join_wan", "start_join_wan");
        reserve(CONSUL, FOLDERS, "data_dir");
        reserve(CONSUL, LEAVING, "leave_on_terminate");
        reserve(CONSUL, ACCESS, "acl.default_policy", "acl_default_policy");
        reserve(CONSUL, REQUESTS, "http_config.block_endpoints", "http_config.allow_write_http_from");
        reserve(CONSUL, IDENTITY, "node_id");
        reserve(CONSUL, inTopology("node-names"), "node_name");
        reserve(CONSUL, inTopology("datacenter"), "datacenter", "primary_datacenter");
        reserve(CONSUL, SERVERS, "server", "bootstrap", "bootstrap_expect");
        reserve(CONSUL, inTopology("raft-multiplier"), "performance.raft_multiplier");

        reserve(NOMAD, ADDRESSES, "ports", "addresses", "advertise", "bind_addr", "client.reserved.reserved_ports");
        reserve(NOMAD, CERTIFICATES, "tls");
        reserve(NOMAD, GOSSIP_KEY, "server.encrypt");
        reserve(NOMAD, JOINING, "server.server_join", "server.retry_join", "server.retry_interval", "server.retry_max");
        reserve(NOMAD, JOINING, "server.start_join", "client.servers", "client.server_join");
        reserve(NOMAD, JOINING, "consul.server_auto_join", "consul.client_auto_join");
        reserve(NOMAD, OWN_CONSUL, "consul.address", "consul.ssl", "consul.verify_ssl");
        reserve(NOMAD, OWN_CONSUL, "consul.ca_file", "consul.cert_file", "consul.key_file");
        reserve(NOMAD, CATALOG, "consul.auto_advertise", "consul.server_service_name", "consul.client_service_name");
        reserve(NOMAD, FOLDERS, "data_dir", "server.data_dir", "client.state_dir", "client.alloc_dir");
        reserve(NOMAD, LEAVING, "leave_on_terminate", "leave_on_interrupt");
        reserve(NOMAD, ACCESS, "acl.enabled");
        reserve(NOMAD, IDENTITY, "client.no_host_uuid");
        reserve(NOMAD, "Nonet keeps the tasks' cgroups inside the node's" + REMOVE, "client.cgroup_parent");
        reserve(NOMAD, inTopology("node-names"), "name");
        reserve(NOMAD, inTopology("datacenter"), "datacenter");
        reserve(NOMAD, inTopology("region"), "region");
        reserve(NOMAD, SERVERS, "server.enabled", "server.bootstrap_expect", "client.enabled");
        reserve(NOMAD, inTopology("raft-multiplier"), "server.raft_multiplier");
        reserve(NOMAD, DRIVERS, "client.options.driver.allowlist", "client.options.driver.whitelist");
    }

    private ReservedKeys() {}

    /** @throws TopologyException if a configuration sets a reserved key; has the file, line and key, and what to do instead */
    static void requireNone(Agent agent, String file, String text) {
        Map<String, String> reserved = agent == Agent.CONSUL ? CONSUL : NOMAD;
        new ConfigurationKeys(file, text).found.forEach((key, line) -> {
            // Agents ignore the case of keys.
            String reason = reserved.get(key.toLowerCase(Locale.ROOT));
            if (reason != null) {
                throw new TopologyException(file + ":" + line, "no such key, because " + reason, key)
                        .saying(key + " cannot be set here, because " + reason);
            }
        });
    }

    private static String inTopology(String key) {
        return "Nonet takes it from the topology. Use " + key + " in the topology file instead.";
    }

    /** @param reason follows the word "because", and ends with the remedy */
    private static void reserve(Map<String, String> reserved, String reason, String... keys) {
        for (String key : keys) {
            reserved.put(key, reason);
        }
    }
}
