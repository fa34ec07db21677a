package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.AgentProfiles.Note;
import io.nonet.topology.internal.AgentProfiles.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
    private final Map<Obstacle, Set<String>> problems = new EnumMap<>(Obstacle.class);

    /** The keys that need each missing variable, each with its first place. */
    private final Map<String, Map<String, String>> questions = new TreeMap<>();

    /** Why no cluster can be made, with what to do. */
    public enum Obstacle {
        CLUSTERS("Each of these holds a cluster of its own. Choose one:"),
        INVENTORIES("Each of these inventories has a cluster of its own. Choose one:"),
        PLAYBOOKS("These playbooks leave different files on a host. Choose one, or several in their order:"),
        VALUES(
                "These variables have no value, and Nonet guesses no timer, permission or role. Give each with --like-var NAME=VALUE, or in like-vars of nonet.yaml."
                        + "\nIf one differs between machines, name each kind: --like-var server:NAME=VALUE --like-var client:NAME=VALUE."),
        UNFOLLOWED("These may write or edit an agent's file, and Nonet cannot follow them."),
        TEMPLATE("Nonet cannot compute these places of templates."),
        INVALID("An agent would refuse these places. Correct them."),
        CLIENT("Nonet cannot give its clients these settings. Use a copy of the files without them."),
        ROLES(
                "The roles are ambiguous. Keep the files of one cluster, and give each kind of machine a folder with its consul.d and nomad.d.");

        private final String remedy;

        Obstacle(String remedy) {
            this.remedy = remedy;
        }
    }

    /** Notes a setting that gets its default since these variables have no value. */
    void assumeDefault(String place, String key, Set<String> names) {
        notes.add(new Note(
                Outcome.ASSUMED,
                place,
                key,
                names.stream().filter(name -> !name.isEmpty()).collect(Collectors.joining(", "))));
    }

    /** Notes a variable that the user has to give. */
    public void ask(String name, String place, String key) {
        if (name.isEmpty()) {
            refuse(Obstacle.TEMPLATE, place);
            return;
        }
        questions.computeIfAbsent(name, any -> new LinkedHashMap<>()).putIfAbsent(key, place);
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
        notes.add(new Note(Outcome.ASSUMED, "", countKey(role, count), what));
    }

    /** The key of a note that holds only while so many nodes have the role. */
    static String countKey(Role role, int count) {
        return role.label() + "=" + count;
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
                                .toList()))));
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
