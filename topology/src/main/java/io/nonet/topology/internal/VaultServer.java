package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cluster's only Vault server. It unseals itself after each start, as one with auto-unseal does. */
public final class VaultServer implements Component {
    /** The provider puts it there; the machine image has no Vault. */
    public static final String PROGRAM = "/opt/vault/vault";

    /** The body of the request that unseals Vault; written when it is initialised. */
    public static final String UNSEAL_REQUEST = "/etc/nonet/vault-unseal.json";

    /** The script that sends it. */
    public static final String UNSEAL = "/usr/local/lib/nonet/unseal";

    /** The ID of the service {@code vault} in Consul. */
    public static final String SERVICE_ID = "nonet-vault";

    private static final String LOCAL = "https://" + NodeFiles.endpoint("127.0.0.1", Port.VAULT_HTTPS);

    VaultServer() {}

    @Override
    public String name() {
        return "vault";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return topology.vaultNode().equals(Optional.of(node));
    }

    @Override
    public List<String> certificateNames(Topology topology, NodeSpec node) {
        return List.of("vault.service.consul", "active.vault.service.consul");
    }

    @Override
    public Optional<Port> api() {
        return Optional.of(Port.VAULT_HTTPS);
    }

    @Override
    public Map<String, List<String>> consulTokens(Topology topology, NodeSpec node) {
        return Map.of(TokenNames.of(Agent.CONSUL, node), List.of(ConsulComponent.rule("service", name(), "write")));
    }

    @Override
    public void write(NodeFiles files) {
        files.reservedPorts.add(Integer.toString(Port.VAULT_HTTPS.number()));
        configure(files);
        files.file(
                UNSEAL,
                """
                #!/bin/sh
                /usr/local/lib/nonet/wait-for port %d && exec curl -fsS -m 30 -o /dev/null --cacert %s -d @%s %s/v1/sys/unseal
                """.formatted(Port.VAULT_HTTPS.number(), NodeFiles.CA_FILE, UNSEAL_REQUEST, LOCAL),
                NodeFiles.EXECUTABLE);
        files.service(name(), """
                export HOME=/root
                mkdir -p -m 700 /var/lib/vault
                # OpenBao drops the storage "file" with 2.7. The other takes seconds to elect its only server.
                case $(%1$s version) in OpenBao*) storage=raft ;; *) storage=file ;; esac
                [ ! -e %2$s ] || setsid --fork %3$s
                exec %1$s server -config /etc/vault.d/$storage.hcl
                """.formatted(PROGRAM, UNSEAL_REQUEST, UNSEAL));
        files.file(
                "/etc/nonet/operator-vault.env",
                "export VAULT_TOKEN=${VAULT_TOKEN-%s}\n".formatted(files.token(TokenNames.VAULT_OPERATOR)),
                NodeFiles.SECRET);
        files.file("/usr/local/bin/vault", """
                #!/bin/sh
                export VAULT_ADDR=${VAULT_ADDR-%s} VAULT_CACERT=${VAULT_CACERT-%s}
                [ -n "${NOMAD_ALLOC_ID:-}" ] || [ ! -r /etc/nonet/operator-vault.env ] || . /etc/nonet/operator-vault.env
                exec %s "$@"
                """.formatted(LOCAL, NodeFiles.CA_FILE, PROGRAM), NodeFiles.EXECUTABLE);
        if (files.topology.hasConsul()) {
            register(files);
        }
    }

    /** It asks for no client certificate: tasks that call it themselves have only their tokens. */
    private static void configure(NodeFiles files) {
        String common = """
                disable_mlock = true
                api_addr = "https://%s"
                """.formatted(NodeFiles.endpoint(files.address(), Port.VAULT_HTTPS))
                + listener(files.address())
                + listener("127.0.0.1");
        files.file(
                "/etc/vault.d/file.hcl", common + "storage \"file\" { path = \"/var/lib/vault\" }\n", NodeFiles.PUBLIC);
        files.file("/etc/vault.d/raft.hcl", common + """
                cluster_addr = "https://127.0.0.1:8201"
                storage "raft" {
                  path = "/var/lib/vault"
                  performance_multiplier = 1
                }
                """, NodeFiles.PUBLIC);
    }

    private static String listener(String ip) {
        return """
                listener "tcp" {
                  address = "%s"
                  tls_cert_file = "%s"
                  tls_key_file = "%s"
                }
                """.formatted(NodeFiles.endpoint(ip, Port.VAULT_HTTPS), NodeFiles.CERTIFICATE_FILE, NodeFiles.KEY_FILE);
    }

    private void register(NodeFiles files) {
        ObjectNode service = files.configuration(NodeFiles.CONSUL)
                .withArray("services")
                .addObject()
                .put("id", SERVICE_ID)
                .put("name", name())
                .put("port", Port.VAULT_HTTPS.number());
        service.putArray("tags").add("active");
        if (files.topology.acl()) {
            service.put("token", files.token(TokenNames.of(Agent.CONSUL, files.node)));
        }
    }
}
