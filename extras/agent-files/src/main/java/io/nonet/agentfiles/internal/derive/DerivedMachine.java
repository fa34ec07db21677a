package io.nonet.agentfiles.internal.derive;

import io.nonet.agentfiles.internal.derive.FolderMessages.Obstacle;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.names.internal.ComponentNames;
import io.nonet.topology.settings.internal.AgentSetting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One machine of the user's own cluster ({@code --like}), with its Consul agent and its Nomad agent. Either may be absent. */
record DerivedMachine(Optional<ConfiguredAgent> consul, Optional<ConfiguredAgent> nomad) {
    private static final int USUAL_COUNT = 3;

    /** Decides how many machines each agent stands for, and which agents share one. */
    static List<DerivedMachine> of(
            List<ConfiguredAgent> consuls, List<ConfiguredAgent> nomads, FolderMessages remarks) {
        List<ConfiguredAgent> consulServers = new ArrayList<>(servers(consuls, "bootstrap_expect", remarks));
        List<ConfiguredAgent> nomadServers = servers(nomads, "server.bootstrap_expect", remarks);
        List<ConfiguredAgent> consulClients =
                consuls.stream().filter(ConfiguredAgent::isClient).toList();
        List<DerivedMachine> machines = new ArrayList<>();
        for (ConfiguredAgent nomad : Stream.concat(
                        nomadServers.stream(), clients(nomads, nomadServers, remarks).stream())
                .toList()) {
            // A folder with the files of a server and of a separate client is not that of one machine.
            boolean isShared = Stream.concat(
                            consulClients.stream(), nomad.isServer() ? Stream.empty() : nomadServers.stream())
                    .anyMatch(other -> other.machine().equals(nomad.machine()));
            Optional<ConfiguredAgent> server = consulServers.stream()
                    .filter(consul -> !consul.origin().isEmpty() && !isShared)
                    .filter(consul ->
                            consul.machine().equals(nomad.machine()) || (consulClients.isEmpty() && nomad.isServer()))
                    .min(Comparator.comparing(consul -> !consul.machine().equals(nomad.machine())));
            server.ifPresent(consulServers::remove);
            Optional<ConfiguredAgent> consul = server.or(() -> consulClients.stream()
                    .min(Comparator.comparing((ConfiguredAgent client) ->
                                    !client.machine().equals(nomad.machine()))
                            .thenComparing(client -> !client.kind().equals(nomad.kind()))));
            if (consul.isEmpty() && !consuls.isEmpty()) {
                consul = Optional.of(ConfiguredAgent.stock(Agent.CONSUL, false));
            }
            machines.add(new DerivedMachine(consul, Optional.of(nomad)));
        }
        if (machines.stream()
                .flatMap(machine -> machine.consul.stream())
                .anyMatch(consul -> consul.isClient() && consul.origin().isEmpty())) {
            remarks.assumeStock(AgentRole.CONSUL_CLIENT);
        }
        consulServers.forEach(consul -> machines.add(new DerivedMachine(Optional.of(consul), Optional.empty())));
        return machines;
    }

    /** One entry for each server. */
    private static List<ConfiguredAgent> servers(List<ConfiguredAgent> agents, String key, FolderMessages remarks) {
        List<ConfiguredAgent> kinds =
                agents.stream().filter(ConfiguredAgent::isServer).toList();
        if (kinds.isEmpty()) {
            return kinds;
        }
        String title = kinds.get(0).agent().title();
        Role role = kinds.get(0).agent().servers();
        Optional<Integer> expected = kinds.stream()
                .flatMap(kind -> kind.settings().positive(key).stream())
                .max(Comparator.naturalOrder());
        if (kinds.stream()
                        .flatMap(kind -> kind.settings().positive(key).stream())
                        .distinct()
                        .count()
                > 1) {
            remarks.assume("the largest " + key + " of " + title + "'s files, which differ");
        }
        boolean isStated = expected.isPresent()
                || kinds.size() > 1
                || kinds.get(0).settings().isOn("bootstrap", false);
        int stated = isStated ? Math.max(expected.orElse(1), kinds.size()) : USUAL_COUNT;
        int count = Math.min(5, stated | 1);
        if (!isStated) {
            remarks.assumeCount(
                    role, count, count + " " + title + " servers, since no file has a number in bootstrap_expect");
        } else if (count != stated) {
            remarks.assumeCount(
                    role,
                    count,
                    MessageText.count(count, title + " server") + " in place of " + stated
                            + ", since Nonet launches 1, 3 or 5");
        }
        if (kinds.size() > 1 && kinds.size() < count) {
            remarks.assume("the files of " + title + "'s " + kinds.size() + " kinds of server in turn");
        }
        return IntStream.range(0, count)
                .mapToObj(i -> kinds.get(i % kinds.size()))
                .toList();
    }

    /** One entry for each client that is no server. Two of a kind let a job that needs this kind move. */
    private static List<ConfiguredAgent> clients(
            List<ConfiguredAgent> nomads, List<ConfiguredAgent> servers, FolderMessages remarks) {
        List<ConfiguredAgent> kinds =
                nomads.stream().filter(nomad -> !nomad.isServer()).toList();
        boolean areMachines = kinds.size() > 1
                && kinds.stream()
                        .allMatch(kind -> kind.settings().has("name")
                                || kind.kind().toString().matches(".*(?<!dc)\\d]"));
        if (kinds.isEmpty() || areMachines || kinds.stream().allMatch(ConfiguredAgent::isOfOneHost)) {
            return kinds;
        }
        int ofServers = (int) servers.stream().filter(ConfiguredAgent::isClient).count();
        int each = kinds.size() == 1 ? Math.max(2, USUAL_COUNT - ofServers) : kinds.size() <= 4 ? 2 : 1;
        remarks.assumeCount(
                Role.NOMAD_CLIENT,
                ofServers + each * kinds.size(),
                each + (kinds.size() == 1 ? " Nomad clients" : " of each kind of Nomad client")
                        + ", since the files give no count");
        return kinds.stream()
                .flatMap(kind -> Collections.nCopies(each, kind).stream())
                .toList();
    }

    /** The value of a key that all agents of one cluster agree on, if any states it. */
    static Optional<String> agreed(List<ConfiguredAgent> agents, String key, FolderMessages remarks) {
        List<AgentSetting> stated = agents.stream()
                .flatMap(agent -> agent.settings().last(key).stream())
                .filter(setting -> !setting.text().matches("0?"))
                .toList();
        if (stated.stream()
                        .map(setting -> setting.text().toLowerCase(Locale.ROOT))
                        .distinct()
                        .count()
                > 1) {
            stated.forEach(setting -> remarks.refuse(
                    Obstacle.ROLES,
                    setting.place() + ": " + key + " is " + setting.text() + ", unlike in another file"));
        }
        return stated.stream().findFirst().map(AgentSetting::text);
    }

    List<ConfiguredAgent> agents() {
        return Stream.concat(consul.stream(), nomad.stream()).toList();
    }

    List<String> runs() {
        List<String> runs = new ArrayList<>();
        consul.ifPresent(
                agent -> runs.add(agent.isServer() ? Role.CONSUL_SERVER.label() : ComponentNames.CONSUL_CLIENT));
        nomad.filter(ConfiguredAgent::isServer).ifPresent(agent -> runs.add(Role.NOMAD_SERVER.label()));
        nomad.filter(ConfiguredAgent::isClient).ifPresent(agent -> runs.add(Role.NOMAD_CLIENT.label()));
        return runs;
    }

    /** The name that its files give it, if a node can have that. */
    Optional<String> ownName() {
        return (nomad.isPresent()
                        ? nomad.get().settings().text("name")
                        : consul.orElseThrow().settings().text("node_name"))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> name.matches("[a-z]([-a-z0-9]{0,38}[a-z0-9])?") && !name.equals(Link.HOST));
    }

    /** What the name of such a node begins with otherwise. */
    String prefix() {
        NodeSpec node = new NodeSpec("any", runs(), ClientSettings.DEFAULT);
        if (node.roles().size() > 1) {
            return node.is(Role.NOMAD_CLIENT) ? "node" : "server";
        }
        return node.is(Role.CONSUL_SERVER) ? "consul" : node.role().label();
    }
}
