package io.nonet.topology.internal;

import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.AgentProfiles.Note;
import io.nonet.topology.internal.AgentProfiles.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects what there is to say about a folder of agent files, so that one message has all of its problems. Not thread-safe. */
final class Remarks {
    final Set<Note> notes = new LinkedHashSet<>();
    private final Map<Obstacle, Set<String>> problems = new EnumMap<>(Obstacle.class);

    enum Obstacle {
        TEMPLATE("These places are templates. Render them, or copy the files from a machine."),
        INVALID("An agent would refuse these places. Correct them."),
        ROLES(
                "The roles are ambiguous. Keep the files of one cluster, and give each kind of machine a folder with its consul.d and nomad.d.");

        private final String remedy;

        Obstacle(String remedy) {
            this.remedy = remedy;
        }
    }

    void assume(String what) {
        notes.add(new Note(Outcome.ASSUMED, "", "", what));
    }

    void skip(String file, String why) {
        notes.add(new Note(Outcome.SKIPPED, file, "", why));
    }

    void refuse(Obstacle obstacle, String placeAndProblem) {
        problems.computeIfAbsent(obstacle, any -> new LinkedHashSet<>()).add(placeAndProblem);
    }

    void requireNoProblem(String folder) {
        List<String> lines = new ArrayList<>();
        problems.forEach((obstacle, places) -> {
            lines.add(obstacle.remedy);
            places.forEach(place -> lines.add("  " + place));
        });
        if (!lines.isEmpty()) {
            throw new TopologyException(
                            folder,
                            "the agents' files of one cluster",
                            lines.get(1).strip())
                    .saying("Nonet cannot make a cluster of these files.", lines);
        }
    }
}
