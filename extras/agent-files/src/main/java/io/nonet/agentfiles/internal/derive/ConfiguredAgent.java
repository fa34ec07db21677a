package io.nonet.agentfiles.internal.derive;

import io.nonet.agentfiles.internal.derive.FolderMessages.Obstacle;
import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.Merge;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One Consul or Nomad agent of the user's own cluster ({@code --like}), with all configuration files that it reads.
 *
 * @param origin the file that gives it its role, or its folder; empty for a stock agent that is assumed
 */
record ConfiguredAgent(Agent agent, String origin, boolean isServer, boolean isClient, List<AgentFile> files) {
    private static final Set<String> FILLERS =
            Set.of("", "d", "etc", "opt", "conf", "config", "configs", "files", "hcl", "json", "consul", "nomad");

    /**
     * Finds the agents of one system. All files of a folder such as {@code nomad.d} make one agent. Elsewhere each file with a role makes
     * one, and the others add to the nearest.
     */
    static List<ConfiguredAgent> among(Agent agent, String root, List<AgentFile> all, FolderMessages remarks) {
        List<ConfiguredAgent> found = new ArrayList<>();
        List<AgentFile> fragments = new ArrayList<>();
        all.stream()
                .filter(file -> file.agent() == agent)
                .collect(Collectors.groupingBy(AgentFile::folder, TreeMap::new, Collectors.toList()))
                .forEach((folder, files) -> {
                    List<AgentFile> withRole =
                            files.stream().filter(file -> hasRole(file, files)).toList();
                    boolean isCommon = AgentFiles.isCommon(folder);
                    boolean isOwn = FileOwner.byFolder(root + "/" + folder).isPresent();
                    if (isOwn
                            && !withRole.isEmpty()
                            && (files.get(0).use().isByPlaybook() || !hasAlternatives(withRole, remarks))) {
                        found.add(of(folder.isEmpty() ? "./" : folder, files));
                    } else if (agent == Agent.CONSUL
                            && withRole.isEmpty()
                            && (!isCommon || files.get(0).use().isByPlaybook())
                            && !folder.isEmpty()
                            && (folder.endsWith(".d/") || files.stream().anyMatch(AgentFile::isWhole))) {
                        found.add(of(folder, files));
                    } else {
                        withRole.forEach(file -> found.add(of(file.path(), List.of(file))));
                        files.stream().filter(file -> !withRole.contains(file)).forEach(fragments::add);
                        if (isOwn && withRole.isEmpty() && !isCommon && agent == Agent.NOMAD) {
                            files.stream().filter(AgentFile::isWhole).forEach(file -> refuseWithoutRole(file, remarks));
                        }
                    }
                });
        if (agent == Agent.CONSUL && found.stream().noneMatch(ConfiguredAgent::isClient)) {
            // As in the vendor's guide, where servers have one file more than clients.
            fragments.stream()
                    .filter(file -> file.isNamedClient() || (file.isWhole() && !file.isNamedServer()))
                    .findFirst()
                    .ifPresent(file -> found.add(new ConfiguredAgent(agent, file.path(), false, true, List.of())));
        }
        fragments.stream().filter(file -> readers(file, found).isEmpty()).forEach(file -> {
            if (agent == Agent.CONSUL && found.isEmpty()) {
                remarks.skip(file.text().file(), "no agent reads it");
            } else {
                refuseWithoutRole(file, remarks);
            }
        });
        List<ConfiguredAgent> agents = found.stream()
                .map(one -> one.with(fragments.stream()
                        .filter(file -> readers(file, found).contains(one))
                        .toList()))
                .toList();
        return agents.stream().map(one -> one.completedFrom(agents)).toList();
    }

    /** A server's file without {@code data_dir} is no whole agent. It needs the only files that have that and name no role. */
    private ConfiguredAgent completedFrom(List<ConfiguredAgent> agents) {
        List<ConfiguredAgent> common = agents.stream()
                .filter(other ->
                        other.settings().has("data_dir") && other.files.stream().noneMatch(AgentFile::hasRole))
                .toList();
        if (!isServer || isByPlaybook() || settings().has("data_dir") || common.size() != 1) {
            return this;
        }
        return with(common.get(0).files.stream()
                .filter(file -> !files.contains(file))
                .toList());
    }

    boolean isByPlaybook() {
        return files.stream().anyMatch(file -> file.use().isByPlaybook());
    }

    /** Whether it is that of one host of an inventory. */
    boolean isOfOneHost() {
        return files.stream().anyMatch(file -> file.use() == AgentText.Use.ON_HOST);
    }

    /** One with the vendor's defaults. */
    static ConfiguredAgent stock(Agent agent, boolean isServer) {
        return new ConfiguredAgent(agent, "", isServer, !isServer, List.of());
    }

    private static ConfiguredAgent of(String origin, List<AgentFile> files) {
        Agent agent = files.get(0).agent();
        // In Consul, the last file that has the key decides.
        boolean isServer = files.stream().anyMatch(AgentFile::makesServer)
                && Merge.of(
                                agent,
                                files.stream()
                                        .map(file -> file.settings().all())
                                        .toList())
                        .isOn("server", true);
        return new ConfiguredAgent(
                agent,
                origin,
                isServer,
                agent == Agent.CONSUL ? !isServer : files.stream().anyMatch(AgentFile::makesClient),
                files);
    }

    private static void refuseWithoutRole(AgentFile file, FolderMessages remarks) {
        remarks.refuse(Obstacle.ROLES, file.text().file() + ": no file says whether its agent is a server or a client");
    }

    /** A file of Consul's is a client's if the server's file beside it does not need it. */
    private static boolean hasRole(AgentFile file, List<AgentFile> beside) {
        return file.hasRole()
                || (file.agent() == Agent.CONSUL
                        && file.settings().has("data_dir")
                        && beside.stream()
                                .anyMatch(other ->
                                        other.makesServer() && other.settings().has("data_dir")));
    }

    /** Whether the files of an agent's folder contradict each other, so that no machine has all of them. */
    private static boolean hasAlternatives(List<AgentFile> withRole, FolderMessages remarks) {
        boolean areNamed =
                withRole.stream().allMatch(file -> file.makesServer() ? file.isNamedServer() : file.isNamedClient());
        boolean contradict = false;
        for (String key : List.of("server", "server.enabled", "client.enabled")) {
            List<AgentSetting> stated = withRole.stream()
                    .flatMap(file -> file.settings().last(key).stream())
                    .toList();
            if (stated.stream().map(AgentSetting::isOn).distinct().count() > 1) {
                contradict = true;
                if (!areNamed) {
                    stated.forEach(setting -> remarks.refuse(
                            Obstacle.ROLES,
                            setting.place() + ": " + key + " is " + setting.isOn()
                                    + ", unlike in another file of its folder"));
                }
            }
        }
        return contradict
                || (areNamed
                        && withRole.stream()
                                        .filter(file -> file.settings().has("data_dir"))
                                        .count()
                                > 1);
    }

    /** The agents with the role in its name that are in its folder or below, or else in the nearest folder above that has any. */
    private static List<ConfiguredAgent> readers(AgentFile fragment, List<ConfiguredAgent> agents) {
        for (String folder = fragment.folder(); ; folder = folder.replaceFirst("[^/]*/$", "")) {
            String within = folder;
            List<ConfiguredAgent> near = agents.stream()
                    .filter(one -> one.origin.startsWith(within))
                    .filter(one ->
                            (one.isServer || !fragment.isForServers()) && (one.isClient || !fragment.isForClients()))
                    .toList();
            if (!near.isEmpty() || folder.isEmpty()) {
                return near;
            }
        }
    }

    /** Common files come before the role's own, and additions after it. */
    private ConfiguredAgent with(List<AgentFile> fragments) {
        Map<Boolean, List<AgentFile>> common = fragments.stream()
                .collect(Collectors.partitioningBy(file -> !file.isNamedClient() && !file.isNamedServer()));
        return new ConfiguredAgent(
                agent,
                origin,
                isServer,
                isClient,
                Stream.of(common.get(true), files, common.get(false))
                        .flatMap(List::stream)
                        .toList());
    }

    AgentSettings settings() {
        return Merge.of(agent, files.stream().map(file -> file.settings().all()).toList());
    }

    /** The words of its path that tell its kind of machine, such as {@code edge} of {@code edge/etc/nomad.d/}. */
    List<String> kind() {
        return Stream.of(origin.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+", -1))
                .filter(word -> !FILLERS.contains(word))
                .toList();
    }

    /** Returns its folder without the parts that are only one agent's. Two agents with the same one may share a machine. */
    String machine() {
        return Stream.of(origin.replaceFirst("[^/]*$", "").split("/", -1))
                .filter(name -> !FILLERS.containsAll(AgentSetting.parts(name)))
                .collect(Collectors.joining("/"));
    }
}
