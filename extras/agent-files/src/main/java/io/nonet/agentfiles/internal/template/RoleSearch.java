package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.agentfiles.internal.derive.AgentRole;
import io.nonet.agentfiles.internal.derive.AgentRoles;
import io.nonet.agentfiles.internal.derive.FolderMessages;
import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the values by which one template serves both servers and clients. Such a variable is given outside the folder, as in an inventory
 * or by the caller of a module, and its default makes only one of the roles.
 *
 * <p>It renders the folder with another value for one variable after the other. It takes a value if that is the only way to the missing
 * role, and otherwise lets the user choose. Not thread-safe.
 */
final class RoleSearch {
    private static final String OF_SERVERS = "(?i).*(server|master|control|manager|leader).*";
    private static final String OF_CLIENTS = "(?i).*(client|worker|agent).*";
    private static final String OF_ROLES = OF_SERVERS + "|" + OF_CLIENTS + "|.*(role|kind|type|mode)s?";
    private static final Pattern QUOTED = Pattern.compile("[\"']([A-Za-z][\\w-]{0,30}+)[\"']");
    private static final Pattern COMPARISON = Pattern.compile("[=!]=|\\sin\\s|\\s=\\s.*]|contains\\(");

    private static final int MOST_CHANGES = 100;
    /** Each change costs one reading, so a large folder gets fewer. */
    private static final long MOST_CHARACTERS = 30_000_000;

    private final Folder folder;
    private final Function<GivenValues, List<AgentText>> reader;
    private final FolderMessages remarks;
    private final Map<String, JsonNode> defaults;
    /** The machines that stand for the groups of a missing inventory. */
    private final List<String> groups;

    private record Change(String variable, JsonNode value) {}

    /**
     * @param folder has been read once, so that it knows the defaults
     * @param texts the result of that
     */
    RoleSearch(
            Folder folder,
            List<AgentText> texts,
            Function<GivenValues, List<AgentText>> reader,
            FolderMessages remarks) {
        this.folder = folder;
        this.reader = reader;
        this.remarks = remarks;
        this.defaults = new TreeMap<>(folder.defaults);
        this.groups = texts.stream()
                .map(AgentText::kind)
                .distinct()
                .filter(folder.assumedGroups::contains)
                .toList();
    }

    /**
     * Returns the user's values, with those that give the missing roles.
     *
     * @param roles those that the user's values give
     */
    GivenValues complete(GivenValues given, Set<Set<AgentRole>> roles) {
        GivenValues values = given;
        Set<Set<AgentRole>> now = roles;
        for (AgentRole role : AgentRole.values()) {
            if (isMissing(role, now) && folder.mayGive(role)) {
                values = completeFor(role, values);
                now = rolesWith(values);
            }
        }
        return values;
    }

    /** Nomad's servers need no client of Consul, since they can share their machines with its servers. */
    private static boolean isMissing(AgentRole role, Set<Set<AgentRole>> roles) {
        boolean isNeeded = role != AgentRole.CONSUL_CLIENT
                || !has(AgentRole.NOMAD_CLIENT, roles)
                || roles.contains(Set.of(AgentRole.NOMAD_CLIENT));
        return isNeeded && !has(role, roles);
    }

    private static boolean has(AgentRole role, Set<Set<AgentRole>> roles) {
        return roles.stream().anyMatch(own -> own.contains(role));
    }

    private GivenValues completeFor(AgentRole role, GivenValues given) {
        List<String> kinds = kindsOf(role.agent(), role.isServer());
        GivenValues both = given.withKinds(kinds);
        if (!groups.containsAll(kinds) && kinds.containsAll(given.kinds())) {
            both = both.withKinds(List.of(role.isServer() ? "client" : "server"));
        }
        // The user may have named only the kind of machine for which the defaults do not hold.
        if (!given.kinds().isEmpty() && has(role, rolesWith(both))) {
            return both;
        }
        Map<Set<Set<AgentRole>>, List<Change>> ways = new LinkedHashMap<>();
        List<Change> changes = changes(both.of(kinds).keySet());
        for (Change change : changes) {
            Set<Set<AgentRole>> roles = rolesWith(with(both, kinds, change));
            if (has(role, roles)) {
                ways.putIfAbsent(roles, List.of(change));
            }
        }
        if (ways.isEmpty()) {
            return given;
        }
        Change first = ways.values().iterator().next().getFirst();
        GivenValues found = with(both, kinds, first);
        // Whether these machines have the other role, too, may rest on a second default.
        if (role.agent() == Agent.NOMAD && ways.keySet().stream().noneMatch(roles -> roles.contains(Set.of(role)))) {
            changes.stream()
                    .filter(second -> !second.variable.equals(first.variable))
                    .filter(second -> rolesWith(with(found, kinds, second)).contains(Set.of(role)))
                    .findFirst()
                    .ifPresent(second -> ways.put(Set.of(Set.of(role)), List.of(first, second)));
        }
        if (ways.size() == 1) {
            remarks.assume(first.variable + "=" + Values.print(first.value) + " on the " + role.plural()
                    + ", since its default makes none");
        } else {
            ways.forEach((roles, way) -> remarks.refuse(FolderMessages.Obstacle.DEFAULTS, advice(role, roles, way)));
        }
        return found;
    }

    private String advice(AgentRole role, Set<Set<AgentRole>> roles, List<Change> way) {
        List<String> words = new ArrayList<>();
        for (Change change : way) {
            kindsOf(role.agent(), role.isServer())
                    .forEach(kind -> words.add(option(kind, change.variable, change.value)));
        }
        // Without a second kind, all machines would be of the first.
        String variable = way.getFirst().variable;
        JsonNode usual = defaults.getOrDefault(variable, Values.map().path(""));
        if (groups.isEmpty() && !usual.isMissingNode()) {
            words.add(option(role.isServer() ? "client" : "server", variable, usual));
        }
        String other = role.isServer() ? "clients" : "servers";
        return role.plural() + (roles.contains(Set.of(role)) ? "" : " that are " + other + ", too") + ": "
                + String.join(" ", words);
    }

    private static String option(String kind, String variable, JsonNode value) {
        String text = kind + ":" + variable + "=" + Values.print(value);
        return "--like-var " + (value.isArray() ? "'" + text + "'" : text);
    }

    /** The groups whose names tell of a role, or else a kind of machine of its own. */
    private List<String> kindsOf(Agent agent, boolean isServer) {
        String otherAgent = agent == Agent.NOMAD ? "consul|vault" : "vault";
        List<String> named = groups.stream()
                .filter(group -> group.matches(OF_SERVERS) == isServer && (isServer || group.matches(OF_CLIENTS)))
                .filter(group -> !group.matches("(?i).*(" + otherAgent + ").*"))
                .toList();
        List<String> own =
                named.stream().filter(group -> group.contains(agent.label())).toList();
        if (named.isEmpty()) {
            return List.of(isServer ? "server" : "client");
        }
        return own.isEmpty() ? named : own;
    }

    private static GivenValues with(GivenValues given, List<String> kinds, Change change) {
        return given.with(kinds, change.variable, change.value);
    }

    private Set<Set<AgentRole>> rolesWith(GivenValues values) {
        return AgentRoles.among(reader.apply(values), new FolderMessages());
    }

    /** Those that look most like a role come first. */
    private List<Change> changes(Set<String> given) {
        List<String> comparisons = folder.paths().stream()
                .flatMap(path -> folder.text(path).lines())
                .filter(line -> COMPARISON.matcher(line).find())
                .toList();
        long size = 1
                + folder.paths().stream()
                        .mapToLong(path -> folder.text(path).length())
                        .sum();
        return defaults.entrySet().stream()
                .filter(entry -> !given.contains(entry.getKey()))
                .flatMap(entry -> otherValues(entry.getKey(), entry.getValue(), comparisons)
                        .map(value -> new Change(entry.getKey(), value)))
                .sorted(Comparator.comparing(
                        change -> !(Values.print(change.value) + " " + change.variable).matches(OF_ROLES)))
                .limit(Math.clamp(MOST_CHARACTERS / size, 5, MOST_CHANGES))
                .toList();
    }

    /** @param usual missing if the variable is set nowhere */
    private static Stream<JsonNode> otherValues(String variable, JsonNode usual, List<String> comparisons) {
        String text = Values.print(usual);
        if (text.matches("(?i)true|false|yes|no")) {
            boolean other = text.matches("(?i)false|no");
            return Stream.of(text.matches("(?i)yes|no") ? Values.text(other ? "yes" : "no") : Values.truth(other));
        }
        if (variable.equals("group_names")) {
            return Stream.of(Values.list(List.of()));
        }
        if (!text.matches("[\\w-]*+|\\[[\\w\",-]*+]")) {
            return Stream.empty();
        }
        Pattern name = Pattern.compile("\\b" + Pattern.quote(variable.replaceFirst("^var\\.", "")) + "\\b");
        Set<String> words = new LinkedHashSet<>();
        if (variable.startsWith("inventory_hostname") || variable.matches(OF_ROLES) || text.matches(OF_ROLES)) {
            words.addAll(List.of("server", "client"));
            // Terraform may hand it to the template under another name.
            wordsIn(comparisons.stream())
                    .filter(word -> word.matches("(?i)master|manager|leader|worker|both"))
                    .forEach(words::add);
        }
        wordsIn(comparisons.stream().filter(line -> name.matcher(line).find())).forEach(words::add);
        words.remove(text);
        Stream<JsonNode> texts = words.stream()
                .map(word -> usual.isArray() ? Values.list(List.of(Values.text(word))) : Values.text(word));
        return usual.isMissingNode() ? Stream.concat(Stream.of(Values.truth(true), Values.truth(false)), texts) : texts;
    }

    private static Stream<String> wordsIn(Stream<String> lines) {
        return lines.flatMap(line -> QUOTED.matcher(line).results()).map(found -> found.group(1));
    }
}
