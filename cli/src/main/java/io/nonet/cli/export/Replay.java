package io.nonet.cli.export;

import io.nonet.cli.command.SecretMask;
import io.nonet.observe.FaultStage;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a script and a test do alike. Texts have a {@linkplain SecretMask#MARK mark} in place of each of the secrets.
 *
 * @param run the name of the recorded run
 * @param files the texts of the files that the launch and the steps read, by their paths in the replay's folder
 * @param warnings what may differ from the record
 * @param omissions what the record has and the replay lacks; with any, a replay cannot pass
 */
record Replay(
        String run,
        Topology topology,
        Map<String, ReplayFiles.Content> files,
        List<SecretVariables.Variable> secrets,
        List<Action> actions,
        List<String> warnings,
        List<String> omissions) {
    sealed interface Action {}

    /**
     * A command.
     *
     * @param number from 1
     * @param words with the paths of the replay
     * @param overlaps whether the next step begins before this one ends
     */
    record Step(int number, CommandWords words, RecordedCommand recorded, boolean overlaps) implements Action {
        /** The ids of its faults, in the order of its targets. */
        List<String> injected() {
            return recorded.faults(FaultStage.INJECTED).stream()
                    .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                    .toList();
        }

        List<String> healed() {
            return recorded.faults(FaultStage.HEALED);
        }
    }

    /** Waits until this time has passed since a moment of an earlier step. */
    record Pause(Duration time, int step, Moment moment) implements Action {}

    enum Moment {
        STARTED,
        /** Its faults have their effect. */
        CONFIRMED,
        ENDED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** From here on, these names of the record stand for the nodes that a word such as {@code leader:consul} means now. */
    record Follow(String word, List<String> nodes) implements Action {}

    List<Step> steps() {
        return actions.stream()
                .filter(Step.class::isInstance)
                .map(Step.class::cast)
                .toList();
    }

    /** The names that may stand for another node in the replay. */
    Set<String> movableNames() {
        Set<String> names = new TreeSet<>();
        for (Action action : actions) {
            if (action instanceof Follow follow) {
                Agent agent = follow.word().endsWith(Agent.CONSUL.label()) ? Agent.CONSUL : Agent.NOMAD;
                topology.nodes(agent.servers()).forEach(server -> names.add(server.name()));
                names.addAll(follow.nodes());
            }
        }
        return names;
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(omissions);
        notes.addAll(warnings);
        secrets.forEach(secret -> notes.add(secret.description()));
        notes.add(Pacing.RULE);
        return notes;
    }
}
