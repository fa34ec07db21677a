package io.nonet.pipeline.internal.init;

import io.nonet.observe.internal.FindingType;
import java.util.List;
import java.util.Optional;

/**
 * What a job file has shown.
 *
 * @param path from the folder of {@code nonet.yaml}
 * @param finding the type of the obstacles
 * @param obstacles why it cannot run even with stand-ins; those of a template may hold its secrets
 * @param lacks what else it needs without stand-ins
 */
record Examined(
        String path,
        Optional<Rendering> rendering,
        FindingType finding,
        List<String> obstacles,
        List<String> lacks,
        List<String> notes) {
    Examined {
        obstacles = List.copyOf(obstacles);
        lacks = List.copyOf(lacks);
        notes = List.copyOf(notes);
    }
}
