package io.nonet.histories.internal.workload;

import io.nonet.client.ClientException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.histories.internal.workload.Registers.ConsulRegisters;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * What the clients of a workload need: access to agents, the prefix of their keys, and random numbers.
 *
 * @param prefix the prefix of all keys; unique, so that this workload does not find the values of earlier ones
 * @param random decides which calls the clients make
 */
record WorkloadContext(Cluster cluster, Machines machines, AgentSystems systems, String prefix, Random random) {
    /** Longer than answers take on a busy machine, but short enough for several calls during a fault. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration POLL = Duration.ofMillis(200);
    private static final int CLIENTS_IN_CLIENT_MODE = 3;

    /** All Consul servers, because any of them may be cut off, and some agents in client mode. */
    List<NodeSpec> consulAgents() {
        return Stream.concat(systems.consul().servers().stream(), agentsInClientMode().stream())
                .distinct()
                .toList();
    }

    /** Some of Consul's agents in client mode; its servers if it has no others. */
    List<NodeSpec> agentsInClientMode() {
        AgentSystem consul = systems.consul();
        List<NodeSpec> others = consul.agents().stream()
                .filter(node -> !node.is(Role.CONSUL_SERVER))
                .limit(CLIENTS_IN_CLIENT_MODE)
                .toList();
        return others.isEmpty() ? consul.servers() : others;
    }

    ConsulClient consul(NodeSpec agent) {
        return cluster.consul(agent).withCallTimeout(CALL_TIMEOUT);
    }

    ConsulRegisters registers(NodeSpec agent) {
        return new ConsulRegisters(consul(agent));
    }

    NomadClient nomad(NodeSpec agent) {
        return cluster.nomad(agent).withCallTimeout(CALL_TIMEOUT);
    }

    /** @param name the client's name, unique on that agent */
    Recorder recorder(String name, NodeSpec agent) {
        return new Recorder(name + " via " + agent.name(), agent.name(), cluster.timeline());
    }

    /** A random generator for one client, so that its calls do not depend on other clients. */
    Random newRandom() {
        return new Random(random.nextLong());
    }

    /** Waits for a condition, and returns whether it was met in time. Ignores failed calls, and tries again. */
    static boolean await(Duration limit, Callable<Boolean> condition) {
        try {
            Waiting.await("the end of a workload")
                    .pollInterval(POLL)
                    .atMost(limit)
                    .ignoreExceptionsMatching(e -> e instanceof ClientException call && !call.isIncompleteAnswer())
                    .until(condition);
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }
}
