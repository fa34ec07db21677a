package io.nonet.chaos.internal.fault;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.SealFault;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;

/** The mechanism of {@link SealFault}, which seals Vault. */
final class VaultSeal extends NodeMechanism<SealFault> {
    VaultSeal(SealFault fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        super(fault, cluster, machines, systems, journal);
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
