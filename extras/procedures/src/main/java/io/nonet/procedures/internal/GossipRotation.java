package io.nonet.procedures.internal;

import io.nonet.client.GossipKeyring;
import io.nonet.client.Member;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.Operations;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.cluster.internal.running.Reachability;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.pki.internal.SecretsIssuer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replaces the gossip key of Consul or Nomad by a new one: {@link #install}, {@link #use}, {@link #removeOthers}. An agent that is away
 * during these cannot come back. Each is safe to repeat, and so is the whole with another object.
 */
public final class GossipRotation {
    private final RunningCluster cluster;
    private final AgentSystem system;
    private final Procedure procedure;
    private final String key = SecretsIssuer.newGossipKey();

    private GossipRotation(RunningCluster cluster, AgentSystem system) {
        this.cluster = cluster;
        this.system = system;
        this.procedure = cluster.procedure();
        cluster.timeline().keepSecret(List.of(key));
    }

    public static GossipRotation on(RunningCluster cluster, AgentSystem system) {
        return new GossipRotation(cluster, system);
    }

    /** The members that would miss a change now: they do not answer, or the leader does not reach them or see them alive. */
    public List<NodeSpec> away() {
        NodeSpec leader = procedure.leader(system);
        // Gossip takes up to a minute to notice a partition.
        List<NodeSpec> reached = Reachability.from(
                cluster.machines(),
                cluster.outages(),
                leader,
                system.gossiping(),
                system.agent() == Agent.CONSUL ? Port.CONSUL_SERF : Port.NOMAD_SERF);
        List<String> alive = system.members(leader).stream()
                .filter(Member::isAlive)
                .map(Member::name)
                .toList();
        return system.gossiping().stream()
                .filter(node -> !alive.contains(node.name()) || !reached.contains(node) || !system.answers(node))
                .toList();
    }

    /**
     * Checks that no member is {@link #away}; only warns if the operation is {@linkplain Operations#forced forced}.
     *
     * @throws EnvironmentUnusableException if one is
     */
    public void requireAllMembers() {
        List<NodeSpec> away = away();
        if (!away.isEmpty()) {
            cluster.operations()
                    .refuse(
                            system.agent().title() + " is away on " + String.join(", ", NodeNames.names(away))
                                    + ", and cannot come back without the new key.",
                            "Heal the cluster first: nonet heal --wait --name " + cluster.name()
                                    + ". A member that has missed an earlier key needs nonet node replace.");
        }
    }

    /** All three steps, by the rules of {@link Operations}. It is refused while a member is {@link #away}. */
    public void run() {
        String agent = system.agent().label();
        cluster.operations()
                .run(
                        UnfinishedOperation.of(
                                "rotate gossip", List.of(system.agent().title()), List.of("--agent", agent)),
                        this::requireAllMembers,
                        () -> {
                            install();
                            use();
                            removeOthers();
                        });
    }

    /** Lets all members accept the new key. They still send with the old one. */
    public void install() {
        change("install", "NEW_KEY", keyring -> keyring.install(key));
    }

    /** Lets them send with it. It also goes into their configuration, which counts if one loses its data. */
    public void use() {
        change("use", "NEW_KEY", keyring -> keyring.use(key));
        cluster.directory().writeGossipKey(system.agent(), key);
        String path = system.agent() == Agent.CONSUL ? NodeFiles.CONSUL : NodeFiles.NOMAD;
        procedure.step(
                "set encrypt to NEW_KEY in " + path + " of each member",
                () -> Parallel.forEach(
                        system.gossiping(),
                        node -> cluster.machines()
                                .find(node)
                                .filter(Machine::isUp)
                                .ifPresent(machine -> {
                                    String text = cluster.machines()
                                            .of(node)
                                            .sh("cat " + path)
                                            .replaceFirst("(\"encrypt\"\\s*:\\s*\")[^\"]*", "$1" + key);
                                    machine.write(List.of(new MachineFile(path, text, NodeFiles.SECRET)));
                                })));
    }

    /** Removes all other keys, and checks that no member has one. */
    public void removeOthers() {
        change("remove", "OLD_KEY", keyring -> {
            Set<String> keys = keyring.keys();
            cluster.timeline().keepSecret(keys);
            keys.stream().filter(other -> !other.equals(key)).forEach(keyring::remove);
        });
        GossipKeyring keyring = system.control().keyring(procedure.leader(system));
        procedure.awaitNone("all members have only the new key", () -> {
            Set<String> keys = keyring.keys();
            return keys.equals(Set.of(key)) ? Optional.empty() : Optional.of("they have " + keys.size() + " key(s)");
        });
    }

    /** A change fails while a member that has died still counts as alive, so it is repeated. */
    private void change(String verb, String placeholder, Consumer<GossipKeyring> call) {
        cluster.operations().noteLastingChange("rotate gossip");
        NodeSpec server = procedure.leader(system);
        String command = system.agent() == Agent.CONSUL
                ? "consul keyring -" + verb + "=" + placeholder
                : "nomad operator gossip keyring " + verb + " " + placeholder;
        cluster.shell(server)
                .asCommand(
                        command,
                        () -> procedure.require("all members " + verb + " the key", () -> {
                            call.accept(system.control().keyring(server));
                            return true;
                        }));
    }
}
