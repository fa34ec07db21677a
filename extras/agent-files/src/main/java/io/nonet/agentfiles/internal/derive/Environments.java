package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.settings.internal.AgentSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects that the user's configuration folder ({@code --like}) describes several clusters, such as {@code prod} beside {@code staging},
 * and refuses it.
 */
final class Environments {
    private static final String USUAL =
            "(?i)(.*[^a-z])?(prod(uction)?|stag(e|ing)|dev(el(opment)?)?|test(ing)?|qa|uat|local|vagrant|aws|azure|gcp|digitalocean|hetzner)([^a-z].*)?";

    private Environments() {}

    /** Asks the user for one if the agents of one system are in several. */
    static void requireOne(String folder, List<ConfiguredAgent> agents, FolderMessages remarks) {
        choices(folder, agents).forEach(choice -> remarks.refuse(FolderMessages.Obstacle.CLUSTERS, choice));
    }

    /** The innermost ones; none if the agents are those of one cluster. */
    private static List<String> choices(String folder, List<ConfiguredAgent> agents) {
        List<ConfiguredAgent> servers = agents.stream()
                .filter(agent -> agent.isServer() && !agent.isByPlaybook())
                .toList();
        if (servers.size() < 2) {
            return List.of();
        }
        String common = servers.stream()
                .map(server -> AgentFile.folderOf(server.origin()))
                .reduce(Environments::common)
                .orElseThrow();
        Map<String, List<ConfiguredAgent>> parts = agents.stream()
                .filter(agent -> agent.origin().startsWith(common))
                .collect(Collectors.groupingBy(
                        agent -> agent.origin().substring(common.length()).replaceFirst("(?s)(?<=/).*", ""),
                        TreeMap::new,
                        Collectors.toList()));
        parts.values().removeIf(part -> part.stream().noneMatch(ConfiguredAgent::isServer));
        boolean areNumbered = parts.keySet().stream()
                        .map(name -> name.replaceAll("\\d+", ""))
                        .distinct()
                        .count()
                == 1;
        boolean areWhole = parts.values().stream().allMatch(Environments::hasAllServers)
                || (!areNumbered
                        && parts.entrySet().stream()
                                .anyMatch(part -> part.getKey().matches(USUAL)
                                        || !part.getValue().stream().allMatch(ConfiguredAgent::isServer)));
        List<String> choices = new ArrayList<>();
        if (parts.size() > 1 && areWhole) {
            parts.forEach((name, part) -> {
                List<String> inner = choices(folder, part);
                choices.addAll(inner.isEmpty() ? List.of(choice(folder, common + name, part)) : inner);
            });
        }
        return List.copyOf(choices);
    }

    private static String common(String one, String other) {
        return other.startsWith(one) ? one : common(AgentFile.folderOf(one.substring(0, one.length() - 1)), other);
    }

    private static boolean hasAllServers(List<ConfiguredAgent> part) {
        List<ConfiguredAgent> servers =
                part.stream().filter(ConfiguredAgent::isServer).toList();
        AgentSettings settings = servers.get(0).settings();
        return settings.positive("bootstrap_expect")
                .or(() -> settings.positive("server.bootstrap_expect"))
                .filter(count -> count <= servers.size())
                .isPresent();
    }

    private static String choice(String folder, String part, List<ConfiguredAgent> agents) {
        List<String> files = agents.stream()
                .flatMap(agent -> agent.files().stream())
                .map(file -> file.text().file())
                .distinct()
                .toList();
        return part.endsWith("/") && files.stream().anyMatch(file -> file.startsWith(part))
                ? "--like " + folder.replaceFirst("/+$", "") + "/" + part.replaceFirst("/$", "")
                : "a folder with " + String.join(", ", files);
    }
}
