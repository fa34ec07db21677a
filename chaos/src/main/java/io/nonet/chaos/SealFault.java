package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.client.vault.VaultClient;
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

    @Override
    public Mechanism mechanism(FaultInjector injector) {
        return new Seal(injector);
    }

    private final class Seal extends NodeMechanism {
        Seal(FaultInjector injector) {
            super(injector, SealFault.this);
        }

        @Override
        void checkBefore() {
            if (!answers(Service.VAULT)) {
                throw new FaultException(target + ": expected it to be active, found " + state());
            }
        }

        @Override
        void inject() {
            change("vault operator seal");
        }

        @Override
        void heal() {
            // One that is down unseals itself at its start.
            if (machine.services().isRunning(Service.VAULT)) {
                cluster.vault().unseal();
            }
        }

        @Override
        String awaitEffect() {
            await("is sealed", () -> cluster.vault().is(VaultClient.State.SEALED));
            return "it answers that it is sealed";
        }

        @Override
        String awaitHealed() {
            await("is unsealed", () -> answers(Service.VAULT));
            return "it is unsealed and active";
        }

        @Override
        boolean isLost() {
            return answers(Service.VAULT);
        }

        @Override
        String state() {
            return cluster.vault().status();
        }
    }
}
