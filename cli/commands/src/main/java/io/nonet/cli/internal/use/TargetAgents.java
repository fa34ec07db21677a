package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.NameOption;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.internal.SystemCheck;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The machines to whose agents the {@code consul} and {@code nomad} commands connect.
 *
 * @param consul empty if the cluster has no Consul
 * @param nomad empty if there is no Nomad agent to connect to
 * @param vault empty if the cluster has no Vault, or its machine is down
 */
public record TargetAgents(Optional<Machine> consul, Optional<Machine> nomad, Optional<Machine> vault) {
    /** Replaces the variables of an environment that lead to any other cluster, as {@code nonet env} does in a shell. */
    public void connect(Map<String, String> environment, Cluster cluster, ClusterDirectory directory) {
        environment.keySet().removeAll(ClientVariables.NAMES);
        environment.putAll(addresses().variables(cluster, directory));
    }

    /** The local addresses of the agents, such as {@code https://127.0.0.1:32801}. Port 1 stands for an agent that cannot be reached. */
    public record AgentAddresses(TargetAgents agents, Optional<URI> consul, Optional<URI> nomad, Optional<URI> vault) {
        boolean areReachable() {
            return Stream.concat(consul.stream(), nomad.stream()).allMatch(uri -> uri.getPort() > 1);
        }

        /**
         * The environment variables that connect the {@code consul}, {@code nomad} and {@code vault} commands to the agents. A command
         * without an agent reaches nothing. With ACLs they include the operator's tokens.
         */
        Map<String, String> variables(Cluster cluster, ClusterDirectory directory) {
            Map<String, String> values = variables(cluster.topology(), directory, cluster::operatorToken);
            vault.ifPresent(uri -> {
                values.put("VAULT_ADDR", uri.toString());
                values.put("VAULT_CACERT", directory.ca().toString());
                values.put("VAULT_TOKEN", cluster.vault().token());
            });
            return values;
        }

        Map<String, String> variables(
                Topology topology, ClusterDirectory directory, Function<Agent, Optional<String>> tokens) {
            Map<String, String> values = ClientVariables.nowhere();
            consul.ifPresent(uri -> {
                values.put("CONSUL_HTTP_ADDR", uri.toString());
                putTls(values, directory, Agent.CONSUL, agents.consul().orElseThrow(), topology.datacenter());
                tokens.apply(Agent.CONSUL).ifPresent(token -> values.put("CONSUL_HTTP_TOKEN", token));
            });
            nomad.ifPresent(uri -> {
                values.put("NOMAD_ADDR", uri.toString());
                putTls(values, directory, Agent.NOMAD, agents.nomad().orElseThrow(), topology.region());
                tokens.apply(Agent.NOMAD).ifPresent(token -> values.put("NOMAD_TOKEN", token));
            });
            return values;
        }

        private static void putTls(
                Map<String, String> values, ClusterDirectory directory, Agent agent, Machine machine, String domain) {
            String mode = machine.node().is(agent.servers()) ? "server" : "client";
            values.put(agent + "_CACERT", directory.ca().toString());
            values.put(agent + "_CLIENT_CERT", directory.certificate().toString());
            values.put(agent + "_CLIENT_KEY", directory.key().toString());
            values.put(agent + "_TLS_SERVER_NAME", mode + "." + domain + "." + agent.label());
        }
    }

    /**
     * Chooses the agents of a node or, without one, the {@linkplain SystemCheck#bestServer best} Consul server and Nomad server. If no
     * server answers, chooses the first that is up.
     *
     * @throws io.nonet.topology.TopologyException if there is no such node; lists the nodes
     * @throws MachineException if the node's machine is gone, or if all servers are down
     */
    public static TargetAgents of(RunningCluster cluster, @Nullable String node) {
        return of(cluster, node, warning -> {});
    }

    /** Works like the overload above, but with a warning for each chosen agent that is known not to answer. */
    static TargetAgents of(RunningCluster cluster, @Nullable String node, Consumer<String> warnings) {
        Optional<NodeSpec> named = Optional.ofNullable(node).map(cluster::node);
        Map<Agent, Machine> chosen = new ConcurrentHashMap<>();
        Parallel.forEach(SystemCheck.of(cluster), check -> {
            Agent agent = check.system().agent();
            if (named.isEmpty()) {
                chosen.put(agent, server(cluster, cluster.machines(), check, warnings));
            } else if (named.get().runs(agent)) {
                chosen.put(agent, cluster.machines().of(named.get()));
                String why = check.whySilent(List.of(named.get()));
                if (!why.isEmpty()) {
                    warnings.accept(agent.title() + " on " + named.get().name() + " does not answer" + why + ".");
                }
            }
        });
        return new TargetAgents(
                Optional.ofNullable(chosen.get(Agent.CONSUL)),
                Optional.ofNullable(chosen.get(Agent.NOMAD)),
                cluster.topology()
                        .vaultNode()
                        .flatMap(server -> cluster.machines().find(server))
                        .filter(Machine::isUp));
    }

    private static Machine server(
            Cluster cluster, Machines clusterMachines, SystemCheck check, Consumer<String> warnings) {
        Optional<NodeSpec> best = check.bestServer();
        if (best.isPresent()) {
            return clusterMachines.of(best.get());
        }
        List<NodeSpec> servers = check.system().servers();
        String advice = "see ./nonet status" + NameOption.of(cluster.name());
        Machine first = servers.stream()
                .flatMap(node -> clusterMachines.find(node).stream())
                .filter(Machine::isUp)
                .findFirst()
                .orElseThrow(() -> new MachineException(
                        servers.get(0).name(), "its machine is down, and so are all others of its role; " + advice));
        warnings.accept("No " + check.system().agent().title() + " server answers" + check.whySilent(servers)
                + ". Calls go to " + first.node().name() + ", and fail until it is back; " + advice + ".");
        return first;
    }

    /** Returns the machines, that of Consul first. */
    List<Machine> machines() {
        return Stream.of(consul, nomad, vault).flatMap(Optional::stream).toList();
    }

    /** Throws a {@link MachineException} if a machine is down. */
    void requireUp() {
        for (Machine machine : machines()) {
            if (!machine.isUp()) {
                throw new MachineException(
                        machine.node().name(), "its machine is down, so its agents cannot be reached");
            }
        }
    }

    /** The agents' local addresses. Unless they are published ports, they are valid only until this process ends. */
    public AgentAddresses addresses() {
        return new AgentAddresses(
                this, consul.map(Machine::consul), nomad.flatMap(Machine::nomad), vault.map(Machine::vault));
    }
}
