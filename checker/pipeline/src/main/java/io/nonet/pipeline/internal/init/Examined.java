package io.nonet.pipeline.internal.init;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code nonet init} has found out about one job file.
 *
 * @param path from the folder of {@code nonet.yaml}
 * @param finding the type of the obstacles
 * @param obstacles why it cannot run even with stand-ins; those of a template may hold its secrets
 * @param lacks what else it needs without stand-ins
 * @param notes one for each service that it looks up in vain
 */
record Examined(
        String path,
        Optional<Rendering> rendering,
        FindingType finding,
        List<Obstacle> obstacles,
        List<Obstacle> lacks,
        List<String> notes) {
    Examined {
        obstacles = List.copyOf(obstacles);
        lacks = List.copyOf(lacks);
        notes = List.copyOf(notes);
    }

    static Examined unrendered(String path, Rendering rendering) {
        return new Examined(path, Optional.of(rendering), FindingType.NOT_CHECKED, List.of(), List.of(), List.of());
    }

    boolean isUnrendered() {
        return finding == FindingType.NOT_CHECKED;
    }

    /** Whether its own programs cannot run. Each job of a repository runs alone, so one that looks up another's service cannot. */
    boolean needsStandIns() {
        return !lacks.isEmpty()
                || !notes.isEmpty()
                || rendering.filter(Rendering::hasPlaceholders).isPresent();
    }

    /** Returns the version of Nomad that some of its settings need. */
    Optional<String> neededVersion() {
        return Stream.concat(obstacles.stream(), lacks.stream())
                .flatMap(obstacle -> obstacle.neededNomad().stream())
                .findFirst();
    }
}
