package io.nonet.trial.internal.store;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Running tasks for tests that need no cluster. */
final class TestingTasks {
    private TestingTasks() {}

    /** The task {@code db}, with one process that has the name of its first argument. */
    static RunningTask task(Map<String, String> variables, Map<String, String> files, String... arguments) {
        List<String> words = List.of(arguments);
        return new RunningTask(
                "db",
                List.of(new RunningTask.Program("main", words, Set.of())),
                variables,
                words,
                path -> files.keySet().stream()
                        .filter(file -> path.endsWith("/") ? file.startsWith(path) : file.equals(path))
                        .sorted()
                        .map(files::get)
                        .toList());
    }

    static RunningTask task(Map<String, String> variables, String... arguments) {
        return task(variables, Map.of(), arguments);
    }
}
