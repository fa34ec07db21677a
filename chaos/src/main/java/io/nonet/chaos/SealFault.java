package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.cluster.Service;

/**
 * Vault is sealed: it runs and answers, but gives no token and no secret. Healing unseals it.
 *
 * @param node the {@linkplain io.nonet.topology.Topology#vaultNode one that runs Vault}
 */
@JsonTypeName("seal")
public record SealFault(String node) implements AgentFault {
    public SealFault {
        requireNonNull(node, "node");
    }

    @Override
    public Service service() {
        return Service.VAULT;
    }

    @Override
    public String kind() {
        return "seal";
    }

    @Override
    public String deed() {
        return "vault operator seal";
    }
}
