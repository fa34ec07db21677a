package io.nonet.agentfiles.internal.derive;

import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentProfiles.Profile;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.FilteredFile;
import io.nonet.topology.profiles.internal.LikeNotes;
import io.nonet.topology.profiles.internal.SourceFiles;
import io.nonet.topology.profiles.internal.WithheldSettings;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The nodes and settings of a test cluster, as derived from a folder with the user's Consul and Nomad configuration ({@code --like}). */
public record DerivedCluster(
        List<NodeSpec> nodes,
        String datacenter,
        String region,
        Set<Driver> drivers,
        boolean acl,
        boolean connect,
        boolean vault,
        AgentProfiles profiles) {
    /**
     * Reads the files, and calls nobody.
     *
     * @param remarks has what there was to say while the texts were found
     * @throws TopologyException if they are not those of one cluster; has all places to look at
     */
    public static DerivedCluster of(String folder, List<AgentText> texts, FolderMessages remarks) {
        // Only its own name tells what it is.
        String root = folder.replaceFirst("/+$", "").replaceFirst("(?s).*/", "");
        List<AgentFile> files = AgentFiles.among(root, texts, remarks);
        for (Agent agent : Agent.values()) {
            // While values are missing, so are roles; that is no problem of its own.
            Environments.requireOne(folder, ConfiguredAgent.among(agent, root, files, new FolderMessages()), remarks);
        }
        remarks.requireNoProblem(folder);
        if (files.isEmpty()) {
            throw new TopologyException(
                    folder,
                    "a folder with the configuration of Consul or Nomad agents, as files, templates or scripts",
                    "no such file");
        }
        List<ConfiguredAgent> nomads = new ArrayList<>(ConfiguredAgent.among(Agent.NOMAD, root, files, remarks));
        List<ConfiguredAgent> consuls = new ArrayList<>(ConfiguredAgent.among(Agent.CONSUL, root, files, remarks));
        String datacenter = label(
                "datacenter",
                DerivedMachine.agreed(consuls, "datacenter", remarks)
                        .or(() -> nomads.stream()
                                .filter(any -> consuls.isEmpty())
                                .sorted(Comparator.comparing(nomad -> !nomad.isServer()))
                                .flatMap(nomad -> nomad.settings().text("datacenter").stream())
                                .findFirst()),
                "dc1",
                remarks);
        String region = label("region", DerivedMachine.agreed(nomads, "region", remarks), "global", remarks);
        addMissingRoles(consuls, nomads, remarks);
        nomads.stream()
                .filter(nomad -> nomad.isServer() && !nomad.isClient())
                .flatMap(nomad -> nomad.settings().text("datacenter").stream())
                .filter(name -> !name.isEmpty() && !name.equalsIgnoreCase(datacenter))
                .forEach(name -> remarks.assume("Nomad's servers in the datacenter " + datacenter + " in place of "
                        + name + ", which no job notices"));
        SourceFiles sources =
                remarks.sources.with(files.stream().map(AgentFile::text).toList());
        List<String> unset = sources.unset().stream().sorted().toList();
        if (!unset.isEmpty()) {
            remarks.assume("the templates' own defaults for " + MessageText.some(unset) + ", which no file sets");
        }

        HonouredSettings filter = new HonouredSettings(files, remarks);
        Map<ConfiguredAgent, ClientSettings> clients = new LinkedHashMap<>();
        nomads.stream()
                .filter(nomad -> nomad.isClient() && !nomad.files().isEmpty())
                .forEach(nomad -> clients.put(nomad, DerivedClient.of(nomad, filter, remarks)));
        Set<Driver> drivers = clients.values().stream()
                .findFirst()
                .map(ClientSettings::drivers)
                .orElse(Set.of(Driver.DOCKER, Driver.EXEC));
        clients.replaceAll((nomad, client) -> DerivedClient.without(client, datacenter, drivers));
        Map<NodeSpec, DerivedMachine> nodes = named(DerivedMachine.of(consuls, nomads, remarks), clients);

        boolean consulAcl = isOn(consuls, "acl.enabled")
                || consuls.stream().anyMatch(consul -> consul.settings().has("acl_datacenter"));
        boolean acl = consulAcl || isOn(nomads, "acl.enabled");
        if (acl && !consuls.isEmpty() && consulAcl != isOn(nomads, "acl.enabled")) {
            remarks.assume(consulAcl ? "ACLs in Nomad, too" : "ACLs in Consul, too, which allow everything");
        }
        String policy = consuls.stream()
                .filter(any -> consulAcl)
                .flatMap(consul -> filter.of(consul).text("acl.default_policy").stream())
                .findFirst()
                .orElse("allow");
        List<Profile> profiles = profiles(nodes, filter, acl ? Optional.of(policy) : Optional.empty());
        remarks.requireNoProblem(folder);
        return new DerivedCluster(
                List.copyOf(nodes.keySet()),
                datacenter,
                region,
                drivers,
                acl,
                hasConnect(consuls.stream().map(ConfiguredAgent::settings).toList()),
                isOn(nomads, "vault.enabled"),
                new AgentProfiles(folder, profiles, List.copyOf(remarks.notes), withheld(nodes, filter, sources)));
    }

    /** The larger one of both systems. */
    public int raftMultiplier() {
        return Stream.of(Agent.values())
                .flatMapToInt(agent -> nodes.stream()
                        .filter(node -> node.is(agent.servers()))
                        .mapToInt(node -> profiles.raftMultiplier(agent, node)))
                .max()
                .orElseThrow();
    }

    private static void addMissingRoles(
            List<ConfiguredAgent> consuls, List<ConfiguredAgent> nomads, FolderMessages remarks) {
        if (consuls.isEmpty() && nomads.stream().noneMatch(DerivedCluster::usesConsul)) {
            remarks.assume("no Consul, since no file names it (if you run it, add its files)");
        } else if (consuls.stream().noneMatch(ConfiguredAgent::isServer)) {
            remarks.assumeStock(AgentRole.CONSUL_SERVER);
            consuls.add(ConfiguredAgent.stock(Agent.CONSUL, true));
        }
        if (nomads.stream().noneMatch(ConfiguredAgent::isServer)) {
            remarks.assumeStock(AgentRole.NOMAD_SERVER);
            nomads.add(ConfiguredAgent.stock(Agent.NOMAD, true));
        }
        if (nomads.stream().noneMatch(ConfiguredAgent::isClient)) {
            remarks.assumeStock(AgentRole.NOMAD_CLIENT);
            nomads.add(ConfiguredAgent.stock(Agent.NOMAD, false));
        }
    }

    private static boolean usesConsul(ConfiguredAgent nomad) {
        AgentSettings settings = nomad.settings();
        return (settings.has("consul") && settings.isOn("consul.auto_advertise", true))
                || (!nomad.isServer() && !settings.has("client.servers", "client.server_join"))
                || settings.values().anyMatch(setting -> setting.text().contains(".service.consul"));
    }

    private static boolean isOn(List<ConfiguredAgent> agents, String key) {
        return agents.stream().anyMatch(agent -> agent.settings().isOn(key, false));
    }

    /** From Consul 1.14 on the mesh is on by default, and a port for Envoy is all that it needs. */
    public static boolean hasConnect(List<AgentSettings> consuls) {
        return consuls.stream()
                .anyMatch(settings -> settings.isOn(
                        "connect.enabled",
                        settings.positive("ports.grpc")
                                .or(() -> settings.positive("ports.grpc_tls"))
                                .isPresent()));
    }

    private static String label(String key, Optional<String> stated, String usual, FolderMessages remarks) {
        String name = stated.orElse(usual);
        String label = LikeNotes.label(name);
        if (label.isEmpty()) {
            return usual;
        }
        if (!label.equals(name)) {
            remarks.assume(
                    "the servers' " + key + " " + label + " for " + name + ", since certificates need a DNS label");
        }
        return label;
    }

    private static Map<NodeSpec, DerivedMachine> named(
            List<DerivedMachine> machines, Map<ConfiguredAgent, ClientSettings> clients) {
        List<String> stated =
                machines.stream().flatMap(machine -> machine.ownName().stream()).toList();
        List<String> unique = stated.stream()
                .filter(name -> Collections.frequency(stated, name) == 1)
                .toList();
        Set<String> taken = new HashSet<>(unique);
        Map<NodeSpec, DerivedMachine> nodes = new LinkedHashMap<>();
        for (DerivedMachine machine : machines) {
            String name = machine.ownName()
                    .filter(unique::contains)
                    .orElseGet(() -> IntStream.iterate(0, i -> i + 1)
                            .mapToObj(i -> machine.prefix() + "-" + i)
                            .filter(free -> !taken.contains(free))
                            .findFirst()
                            .orElseThrow());
            taken.add(name);
            nodes.put(
                    new NodeSpec(
                            name,
                            machine.runs(),
                            machine.nomad().map(clients::get).orElse(ClientSettings.DEFAULT)),
                    machine);
        }
        return nodes;
    }

    private static WithheldSettings withheld(
            Map<NodeSpec, DerivedMachine> nodes, HonouredSettings filter, SourceFiles sources) {
        Map<String, Map<String, String>> values = new LinkedHashMap<>();
        nodes.forEach(
                (node, machine) -> machine.nomad().ifPresent(nomad -> values.put(node.name(), filter.withheld(nomad))));
        Map<String, List<AgentText>> texts = new LinkedHashMap<>();
        Map<String, List<AgentSetting>> stated = new LinkedHashMap<>();
        nodes.forEach((node, machine) -> machine.agents().forEach(user -> {
            String name = WithheldSettings.nameOf(user.agent(), node);
            texts.put(name, user.files().stream().map(AgentFile::text).toList());
            stated.put(name, user.settings().all());
        }));
        return new WithheldSettings(values, texts, stated, sources);
    }

    /** @param policy Consul's default one if the files have ACLs. Else {@code --acl} brings its own */
    private static List<Profile> profiles(
            Map<NodeSpec, DerivedMachine> nodes, HonouredSettings filter, Optional<String> policy) {
        Map<ConfiguredAgent, List<NodeSpec>> byAgent = new LinkedHashMap<>();
        nodes.forEach((node, machine) -> machine.agents()
                .forEach(agent ->
                        byAgent.computeIfAbsent(agent, any -> new ArrayList<>()).add(node)));
        List<AgentSetting> domains = byAgent.keySet().stream()
                .flatMap(user ->
                        filter.of(user).values().filter(setting -> setting.key().matches("(alt_)?domain")))
                .toList();
        List<Profile> profiles = new ArrayList<>();
        byAgent.forEach((user, its) -> {
            List<AgentSetting> more = new ArrayList<>();
            if (user.agent() == Agent.CONSUL) {
                policy.ifPresent(word -> more.add(AgentSetting.of("acl.default_policy", AgentSetting.Form.TEXT, word)));
                more.addAll(user.files().isEmpty() ? domains : List.of());
            }
            List<FilteredFile> files = filter.files(user).stream()
                    .map(file -> file.without(setting -> setting.isWithin("acl.default_policy") && policy.isEmpty()))
                    .toList();
            profiles.add(Profile.of(user.agent(), its, files).with(more));
        });
        return profiles;
    }
}
