package io.nonet.cli.internal.use;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.VariableStub;
import io.nonet.client.nomad.Variables;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The keys of one write load, in Consul's key-value store or as Nomad's variables. It uses one server until that fails. Thread-safe. */
final class LoadedStore {
    /** A variable's size includes this name. */
    static final String ITEM = "v";

    private static final int DELETIONS_AT_ONCE = 4;

    /** Each load has a prefix of its own, so that several can run at once. */
    final String prefix = "nonet-load/" + UUID.randomUUID().toString().substring(0, 8) + "/";

    private final FollowedCluster cluster;
    private final Agent agent;
    private final int size;
    private final AtomicInteger turn = new AtomicInteger();

    LoadedStore(FollowedCluster cluster, Agent agent, int size) {
        this.cluster = cluster;
        this.agent = agent;
        this.size = size;
    }

    /** Writes a new random value, which hardly shrinks in a snapshot. */
    void write(long key) {
        byte[] random = new byte[size * 3 / 4 + 3];
        ThreadLocalRandom.current().nextBytes(random);
        String value = new String(Base64.getEncoder().encode(random), 0, size, US_ASCII);
        atAServer(server -> {
            if (agent == Agent.CONSUL) {
                cluster.now().consul(server).kv().put(prefix + key, value);
            } else {
                cluster.now().nomad(server).variables().put(prefix + key, Map.of(ITEM, value));
            }
        });
    }

    /**
     * The lowest limit for values among the Consul servers that answer; empty if none does. They refuse a larger one while it is still
     * being sent, so the writer might only see a broken connection.
     */
    Optional<Long> consulsLimit() {
        return Parallel.map(servers(), server -> {
                    try {
                        return cluster.now().consul(server).agent().largestValue();
                    } catch (ClientException | MachineException e) {
                        return Optional.<Long>empty();
                    }
                })
                .stream()
                .flatMap(Optional::stream)
                .min(Long::compare);
    }

    /** Whether Nomad's answer says that it will never take such a write, whatever the state of its servers. */
    static boolean isRefusal(ApiException answer) {
        return List.of(400, 404, 413).contains(answer.status()) || answer.body().contains("variables are limited to");
    }

    /** Deletes all its keys. Safe to repeat. */
    void remove() {
        atAServer(server -> {
            if (agent == Agent.CONSUL) {
                cluster.now().consul(server).kv().deleteRecursively(prefix);
            } else {
                Variables variables = cluster.now().nomad(server).variables();
                List<String> own = variables.list().stream()
                        .map(VariableStub::path)
                        .filter(path -> path.startsWith(prefix))
                        .toList();
                Parallel.forEach(DELETIONS_AT_ONCE, own, variables::delete);
            }
        });
    }

    /** How a user deletes them. */
    String removal() {
        return agent == Agent.CONSUL
                ? "consul kv delete -recurse " + prefix
                : "nomad var list -out terse " + prefix + " | xargs -n 1 nomad var purge";
    }

    private List<NodeSpec> servers() {
        return cluster.now().topology().nodes(agent.servers());
    }

    private void atAServer(Consumer<NodeSpec> call) {
        int own = turn.get();
        List<NodeSpec> servers = servers();
        try {
            call.accept(servers.get(Math.floorMod(own, servers.size())));
        } catch (ClientException | MachineException e) {
            // Of the writes that fail there together, only one moves on.
            turn.compareAndSet(own, own + 1);
            throw e;
        }
    }
}
