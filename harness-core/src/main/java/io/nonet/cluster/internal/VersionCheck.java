package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.VaultAccess;
import io.nonet.topology.versions.internal.Release;
import io.nonet.topology.versions.internal.UpgradeRules;
import io.nonet.topology.versions.internal.VersionFact;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.List;

/** Refuses versions of Consul and Nomad before a cluster is launched with them, or upgraded to them. */
public final class VersionCheck {
    private VersionCheck() {}

    /**
     * Checks that Nonet launches clusters of these versions, and that the versions are compatible.
     *
     * @throws EnvironmentUnusableException if not; the message says why
     */
    public static void requireUsable(Topology topology) {
        requireUpgradable(topology, topology);
    }

    /**
     * Checks that {@code Cluster.upgrade} can upgrade a cluster from the versions of one topology to those of another.
     *
     * @throws EnvironmentUnusableException if not; the message says why
     */
    public static void requireUpgradable(Topology topology, Topology upgraded) {
        for (Release release : Release.of(upgraded)) {
            if (release.standing() == VersionFact.Standing.REFUSED) {
                throw new EnvironmentUnusableException(
                        release.warning().orElseThrow(), "Choose another version; nonet versions lists them.");
            }
        }
        for (NodeSpec node : upgraded.nomadClients()) {
            if (node.client().pool().isPresent()) {
                upgraded.nomadNodes().stream()
                        .filter(other -> (other.equals(node) || other.is(Role.NOMAD_SERVER))
                                && !VersionFacts.NODE_POOLS.holdsOn(upgraded, other))
                        .findFirst()
                        .ifPresent(old -> {
                            throw new EnvironmentUnusableException(
                                    node.name() + " is in a node pool, but Nomad "
                                            + upgraded.versions(old).nomad() + " has no node pools.",
                                    "Choose Nomad " + VersionFacts.NODE_POOLS.versions()
                                            + ", or remove pool from the topology.");
                        });
            }
        }
        if (topology.vault() && VaultAccess.usesIdentities(topology) != VaultAccess.usesIdentities(upgraded)) {
            throw new EnvironmentUnusableException(
                    VersionFacts.VAULT_NEEDS_IDENTITIES.about(VersionFacts.VAULT_NEEDS_IDENTITIES.versions())
                            + " Nonet does not move a running cluster to them.",
                    "Launch a new cluster of that version.");
        }
        List<String> refusals = UpgradeRules.refusals(topology, upgraded);
        if (!refusals.isEmpty()) {
            throw new EnvironmentUnusableException(
                    String.join("\n", refusals),
                    "Choose other versions, upgrade in several steps, or launch a new cluster.");
        }
    }
}
