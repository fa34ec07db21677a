package io.nonet.trial.internal.change;

import io.nonet.cluster.internal.Machines;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.rollout.AgentDifference;
import io.nonet.trial.internal.rollout.AgentRollout;
import io.nonet.trial.internal.rollout.VerbatimFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A changed agent setting that has no effect on existing nodes, because the agent reads it only until it has a file of its own on disk.
 * {@code nonet rehearse} reports such a change.
 *
 * @param nodes those whose agents may have that file
 * @param isUsed a script that succeeds if the agent follows the setting
 * @param instead what the agent does if not, and what to do
 */
public record KeptOnDisk(AgentDifference change, List<NodeSpec> nodes, String isUsed, String instead) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    public static Optional<KeptOnDisk> of(VerbatimFiles today, VerbatimFiles next, AgentDifference change) {
        Agent agent = change.agent();
        List<NodeSpec> servers = today.topology().nodes(agent.servers());
        if (change.key().endsWith("raft_logstore.backend") && change.value().equals("\"wal\"")) {
            return Optional.of(
                    new KeptOnDisk(
                            change,
                            servers,
                            "! find /var/lib/" + agent.label() + " -maxdepth 3 -name raft.db | grep -q .",
                            "has a raft.db, and so goes on with BoltDB. Migrate one server after the other, as HashiCorp's guide tells."));
        }
        List<NodeSpec> withKeys = (agent == Agent.CONSUL ? today.topology().nodes(agent) : servers)
                .stream().filter(node -> today.hasGossipKey(node, agent)).toList();
        if (!change.key().matches("(server\\.)?encrypt") || withKeys.isEmpty()) {
            return Optional.empty();
        }
        // The keys stay on the node. The first one of a keyring is in use.
        return Optional.of(new KeptOnDisk(
                change,
                withKeys,
                "! ls %1$s || cat %1$s | grep -o '[A-Za-z0-9+/=]\\{24,\\}' | head -n1 | grep -qrFf - /etc/%2$s.d"
                        .formatted(AgentRollout.keyrings(agent), agent.label()),
                "keeps the old key in its keyring, and a new agent with the next files could not join it. "
                        + (next.hasGossipKey(withKeys.getFirst(), agent) ? toChangeKey(agent) : toRemoveKey(agent))));
    }

    /** Where an operator finds the files in which an agent keeps its gossip keys. */
    public static String keyrings(Agent agent) {
        return agent == Agent.CONSUL
                ? "serf/*.keyring in the data_dir of each Consul agent"
                : "server/serf.keyring in the data_dir of each Nomad server";
    }

    private static String toChangeKey(Agent agent) {
        String command = agent == Agent.CONSUL ? "consul keyring -%s=%s" : "nomad operator gossip keyring %s %s";
        return "Change the keyring first, with " + command.formatted("install", "NEW_KEY") + ", then "
                + command.formatted("use", "NEW_KEY") + ", and then " + command.formatted("remove", "OLD_KEY") + ".";
    }

    /** No command removes the last key of a keyring. */
    private static String toRemoveKey(Agent agent) {
        return agent == Agent.CONSUL
                ? "Turn encryption off in three stages: encrypt_verify_incoming = false, then also"
                        + " encrypt_verify_outgoing = false, and then remove the key and delete " + keyrings(agent)
                        + " before you restart it."
                : "Stop all servers, delete " + keyrings(agent) + ", and start them without the key.";
    }

    /** Words if an agent does not follow it. */
    public Optional<String> whyIdle(Machines machines) {
        return nodes.stream()
                .filter(node -> !machines.of(node)
                        .exec(LIMIT, List.of("sh", "-c", isUsed))
                        .succeeded())
                .findFirst()
                .map(node -> change.words() + " has no effect: " + node.name() + " " + instead);
    }
}
