package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.List;

/** Connects a Nomad agent to Vault: by a token role, or by workload identities where Nomad knows nothing else. */
public final class VaultAccess implements Component {
    /** The token role from which Nomad's servers create the tasks' tokens. */
    public static final String TOKEN_ROLE = "nomad-cluster";

    /** The path of the auth method for workload identities; Nomad's default. */
    public static final String AUTH_METHOD = "jwt-nomad";

    public static final String AUDIENCE = "vault.io";

    /** The role and the policy of tasks that name none, as in Nomad's guide. */
    public static final String USUAL_ROLE = "nomad-workloads";

    VaultAccess() {}

    public static boolean usesIdentities(Topology topology) {
        return VersionFacts.VAULT_NEEDS_IDENTITIES.holdsIn(topology);
    }

    @Override
    public String name() {
        return "vault-access";
    }

    @Override
    public boolean runsOn(Topology topology, NodeSpec node) {
        return topology.vault() && node.runs(Agent.NOMAD);
    }

    @Override
    public String service() {
        return Agent.NOMAD.label();
    }

    @Override
    public List<Peers> links(Topology topology) {
        return List.of(new Peers(topology.vaultNode().stream().toList(), Port.VAULT_HTTPS));
    }

    @Override
    public void write(NodeFiles files) {
        String address = "https://"
                + NodeFiles.endpoint(
                        files.addresses.of(files.topology.vaultNode().orElseThrow()), Port.VAULT_HTTPS);
        // Lists, since Nomad before 1.11.3 may fail to read these blocks as objects (its issue 27595).
        ObjectNode vault = files.configuration(NodeFiles.NOMAD)
                .putArray("vault")
                .addObject()
                .put("enabled", true)
                .put("address", address)
                .put("ca_file", NodeFiles.CA_FILE);
        String request = "url = " + address + "/v1/sys/health\n";
        if (files.node.is(Role.NOMAD_SERVER) && usesIdentities(files.topology)) {
            vault.putArray("default_identity")
                    .addObject()
                    .put("ttl", "1h")
                    .putArray("aud")
                    .add(AUDIENCE);
        } else if (files.node.is(Role.NOMAD_SERVER)) {
            String token = files.token(TokenNames.NOMAD_IN_VAULT);
            vault.put("token", token).put("create_from_role", TOKEN_ROLE);
            request = "url = %s/v1/auth/token/lookup-self\nheader = \"X-Vault-Token: %s\"\n".formatted(address, token);
        }
        // Nomad's start script waits until this request succeeds.
        files.file("/etc/nonet/vault.curl", request + "cacert = " + NodeFiles.CA_FILE + "\n", NodeFiles.SECRET);
    }
}
