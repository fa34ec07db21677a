package io.nonet.cluster;

import io.nonet.client.GossipKeyring;
import io.nonet.client.Member;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.pki.SecretsIssuer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replaces the gossip key of Consul or Nomad by a new one: {@link #install}, {@link #use}, {@link #removeOthers}. An agent that is away
 * during these cannot come back. Each is safe to repeat, and so is the whole with another object.
 */
public final class GossipRotation {
    private final Cluster cluster;
    private final AgentSystem system;
    private final Procedure procedure;
    private final String key = SecretsIssuer.newGossipKey();

    private GossipRotation(Cluster cluster, AgentSystem system) {
        this.cluster = cluster;
        this.system = system;
        this.procedure = new Procedure(cluster);
        cluster.timeline().keepSecret(List.of(key));
    }

    public static GossipRotation on(Cluster cluster, AgentSystem system) {
        return new GossipRotation(cluster, system);
    }

    /** The members that would miss a change now: they do not answer, or the leader does not see them alive. */
    public List<NodeSpec> away() {
        List<String> alive = system.members(procedure.leader(system)).stream()
                .filter(Member::isAlive)
                .map(Member::name)
                .toList();
        return system.gossiping().stream()
                .filter(node -> !alive.contains(node.name()) || !system.answers(node))
                .toList();
    }

    /** All three steps. */
    public void run() {
        install();
        use();
        removeOthers();
    }

    /** Lets all members accept the new key. They still send with the old one. */
    public void install() {
        change("install", "NEW_KEY", keyring -> keyring.install(key));
    }

    /** Lets them send with it. It also goes into their configuration, which counts if one loses its data. */
    public void use() {
        change("use", "NEW_KEY", keyring -> keyring.use(key));
        if (cluster.directory().readGossipKey(system.agent()).isPresent()) {
            cluster.directory().writeGossipKey(system.agent(), key);
        }
        String path = system.agent() == Agent.CONSUL ? NodeFiles.CONSUL : NodeFiles.NOMAD;
        procedure.step(
                "set encrypt to NEW_KEY in " + path + " of each member",
                () -> Parallel.forEach(
                        system.gossiping(),
                        node -> cluster.findMachine(node).filter(Machine::isUp).ifPresent(machine -> {
                            String text = cluster.shell(node)
                                    .unrecorded("cat " + path)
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
        procedure.await(
                "all members have only the new key", () -> keyring.keys().equals(Set.of(key)));
    }

    /** A change fails while a member that has died still counts as alive, so it is repeated. */
    private void change(String verb, String placeholder, Consumer<GossipKeyring> call) {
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
