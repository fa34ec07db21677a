package io.nonet.agentfiles.internal.derive;

import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.Utf8;
import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import io.nonet.topology.profiles.internal.AgentProfiles.Note;
import io.nonet.topology.profiles.internal.AgentProfiles.Outcome;
import io.nonet.topology.profiles.internal.LikeNotes;
import io.nonet.topology.profiles.internal.SourceFiles;
import io.nonet.topology.settings.internal.MissingReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the errors, assumptions and missing values that turn up while the user's configuration folder ({@code --like}) is read, so that
 * one message can list them all. Not thread-safe.
 */
public final class FolderMessages {
    /** What an error expects if all that is wrong is that an agent would refuse a file. */
    public static final String VALID_FILES = "files that the agents accept";

    private static final List<String> WITHOUT_READER = List.of(
            "The rendered files always work. Copy those of one machine of each kind, and use --like agents:",
            "  mkdir -p agents/server && ssh HOST 'cd /etc && sudo tar -ch consul.d nomad.d' | tar -x -C agents/server");

    final Set<Note> notes = new LinkedHashSet<>();
    SourceFiles sources = SourceFiles.NONE;

    /** The files of Nomad on hosts of which none says whether they are servers or clients. */
    final Set<String> withoutRole = new LinkedHashSet<>();

    private final Map<Obstacle, Set<String>> problems = new EnumMap<>(Obstacle.class);

    /** The keys that need each missing variable, each with its first place. */
    private final Map<String, Map<String, String>> questions = new TreeMap<>();

    /** What Nonet cannot compute in the values of some of these variables. */
    private final Map<String, String> constructs = new HashMap<>();

    /** What depends on each construct that no variable replaces. */
    private final Map<String, Set<String>> uncomputed = new TreeMap<>();

    /** Why no cluster can be made, with what to do. */
    public enum Obstacle {
        CLUSTERS("Each of these holds a cluster of its own. Choose one:"),
        INVENTORIES("Each of these inventories has a cluster of its own. Choose one:"),
        PLAYBOOKS("These playbooks leave different files on a host. Choose one, or several in their order:"),
        VALUES(
                "These variables have no value, and Nonet guesses no timer, permission or role. Give each with --like-var NAME=VALUE, or in like-vars of nonet.yaml."
                        + "\nIf one differs between machines, name each kind: --like-var server:NAME=VALUE --like-var client:NAME=VALUE."),
        DEFAULTS(
                "By the defaults of the variables no machine has these roles, and Nonet guesses no role. Choose the line that fits yours:"),
        UNFOLLOWED("These may write or edit an agent's file, and Nonet cannot follow them."),
        TEMPLATE(
                "Nonet cannot compute these parts of templates. In a copy of the folder, write the result in place of each, or a variable that you give with --like-var."),
        INVALID("An agent would refuse these places. Correct them."),
        CLIENT("Nonet cannot give its clients these settings. Use a copy of the files without them."),
        ROLES(
                "The roles are ambiguous. Keep the files of one cluster, and give each kind of machine a folder with its consul.d and nomad.d.");

        private final String remedy;

        Obstacle(String remedy) {
            this.remedy = remedy;
        }
    }

    /** Takes over all that another one has collected. */
    public void addAll(FolderMessages other) {
        notes.addAll(other.notes);
        addProblems(other);
    }

    /** Takes over the errors and questions of another one. */
    public void addProblems(FolderMessages other) {
        other.problems.forEach((obstacle, places) -> places.forEach(place -> refuse(obstacle, place)));
        other.questions.forEach((name, keys) ->
                questions.computeIfAbsent(name, any -> new LinkedHashMap<>()).putAll(keys));
        other.uncomputed.forEach((name, keys) ->
                uncomputed.computeIfAbsent(name, any -> new LinkedHashSet<>()).addAll(keys));
        constructs.putAll(other.constructs);
    }

    public boolean has(Obstacle obstacle) {
        return problems.containsKey(obstacle);
    }

    /** Whether a missing value leaves open which role an agent has. */
    public boolean lacksRole() {
        return Stream.concat(questions.values().stream().map(Map::keySet), uncomputed.values().stream())
                .flatMap(Set::stream)
                .anyMatch(key -> key.matches("server|(server|client)\\.enabled|.* .*"));
    }

    /** Assumes the vendor's defaults for a role, and names the files that the user may have meant for it. */
    void assumeStock(AgentRole role) {
        List<String> files = Stream.concat(
                        role.agent() == Agent.NOMAD ? withoutRole.stream() : Stream.empty(),
                        sources.texts().entrySet().stream()
                                .filter(file -> role.mayComeFrom(file.getKey(), file.getValue()))
                                .map(Map.Entry::getKey))
                .distinct()
                .sorted()
                .toList();
        assume("stock " + role.plural()
                + (files.isEmpty()
                        ? ", since no file is for one"
                        : ", although " + MessageText.some(files)
                                + " may be for them: nothing in the folder gives a machine that role"
                                + " (if a variable does, give it with --like-var "
                                + (role.isServer() ? "server" : "client")
                                + ":NAME=VALUE; if a flag does, add its setting to a copy)"));
    }

    /** Notes a setting that gets its default since these variables have no value. */
    void assumeDefault(String place, String key, Set<String> names) {
        notes.add(new Note(
                Outcome.ASSUMED,
                place,
                key,
                MissingReason.decisive(names).stream()
                        .map(reason -> reason.remedy().isEmpty() ? reason.construct() : reason.remedy())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(", "))));
    }

    /**
     * Notes the variables that the user has to give, or else the constructs because of which no value would help.
     *
     * @param names those of the placeholders that something depends on
     * @param key that something, for people
     */
    public void ask(Collection<String> names, String place, String key) {
        for (MissingReason missing : MissingReason.decisive(names)) {
            MissingReason reason = missing.orBecauseOf("this expression").at(place);
            if (reason.remedy().isEmpty()) {
                uncomputed
                        .computeIfAbsent(reason.place() + ": " + reason.construct(), any -> new LinkedHashSet<>())
                        .add(key);
                continue;
            }
            questions
                    .computeIfAbsent(reason.remedy(), any -> new LinkedHashMap<>())
                    .putIfAbsent(key, place);
            if (!reason.construct().isEmpty()) {
                constructs.putIfAbsent(
                        reason.remedy(),
                        "; Nonet cannot compute " + reason.construct() + " in its value (" + reason.place() + ")");
            }
        }
    }

    /**
     * Keeps the files of the folder, so that a comparison with another folder can tell which have changed.
     *
     * @param included those that are part of a template
     */
    public void keep(Map<String, String> files, Set<String> included) {
        sources = new SourceFiles(Map.copyOf(files), Set.copyOf(included), Set.of());
    }

    /** Refuses a file that an agent gets as it is saved, if it begins with a byte order mark. */
    void requireNoMark(String file, Agent agent) {
        if (file.matches("(?s).*\\.(hcl|json)(\\.j2)?")
                && sources.texts().getOrDefault(file, "").startsWith(Utf8.BYTE_ORDER_MARK)) {
            refuse(Obstacle.INVALID, file + ": " + Utf8.MARK_REFUSED.formatted(agent.title()));
        }
    }

    public void assume(String what) {
        notes.add(new Note(Outcome.ASSUMED, "", "", what));
    }

    /** Assumes how many nodes have a role. The user may still choose another number, and is then not told of this one. */
    void assumeCount(Role role, int count, String what) {
        notes.add(new Note(Outcome.ASSUMED, "", LikeNotes.countKey(role, count), what));
    }

    public void skip(String file, String why) {
        notes.add(new Note(Outcome.SKIPPED, file, "", why));
    }

    public void refuse(Obstacle obstacle, String placeAndProblem) {
        problems.computeIfAbsent(obstacle, any -> new LinkedHashSet<>()).add(placeAndProblem);
    }

    void requireNoProblem(String folder) {
        questions.forEach((name, keys) -> refuse(
                Obstacle.VALUES,
                MessageText.printable(name + ": "
                        + MessageText.some(keys.entrySet().stream()
                                .map(key -> key.getKey() + " (" + key.getValue() + ")")
                                .toList())
                        + constructs.getOrDefault(name, ""))));
        uncomputed.forEach((construct, keys) -> refuse(
                Obstacle.TEMPLATE,
                MessageText.printable(construct + ", which decides " + MessageText.some(List.copyOf(keys)))));
        // What is wrong in a cluster that the user does not choose is of no interest.
        Set<String> clusters = problems.get(Obstacle.CLUSTERS);
        if (clusters != null) {
            Set<String> all = Set.copyOf(clusters);
            clusters.removeIf(one -> all.stream().anyMatch(other -> other.startsWith(one + "/")));
            problems.keySet().retainAll(Set.of(Obstacle.CLUSTERS, Obstacle.INVENTORIES));
        }
        List<String> lines = new ArrayList<>();
        problems.forEach((obstacle, places) -> {
            lines.addAll(obstacle.remedy.lines().toList());
            places.forEach(place -> lines.add("  " + place));
        });
        boolean isOnlyInvalid = problems.keySet().equals(Set.of(Obstacle.INVALID));
        if (!lines.isEmpty()) {
            lines.addAll(isOnlyInvalid ? List.of() : WITHOUT_READER);
            throw new TopologyException(
                            folder,
                            isOnlyInvalid ? VALID_FILES : "the agents' files of one cluster",
                            problems.values().iterator().next().iterator().next())
                    .saying("Nonet cannot make a cluster of these files.", lines);
        }
    }
}
