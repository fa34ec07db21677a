package io.nonet.cluster.internal;

import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFile;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.Release;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/**
 * Records one run, of a test or a command: its folder, and the timeline that is written to the run file there.
 *
 * @param command the command that repeats the run
 */
public record RunRecord(RunFolder folder, RunFile file, Timeline timeline, String command) {

    /**
     * Creates the run's folder and file, and records the start.
     *
     * @param runs the folder for all runs
     * @param name the run's name, which becomes part of the folder's name
     * @param displayName the name in words; empty if it has none
     * @param seed the seed for everything random in the run; empty if nothing is
     * @param images the ids of the machine images by name
     * @throws io.nonet.observe.files.internal.RunFileException if the folder or the file cannot be written
     */
    public static RunRecord start(
            Path runs,
            String name,
            Optional<String> displayName,
            Optional<Long> seed,
            Topology topology,
            Map<String, String> images,
            String command,
            Clock clock) {
        RunFolder folder = RunFolder.create(runs, name, clock);
        RunFile file = RunFile.create(folder.runFile());
        Timeline timeline = Timeline.start(clock);
        timeline.addListener(file);
        timeline.record(new RunStarted(
                folder.runId(),
                name,
                clock.instant(),
                seed,
                topology.nodes().stream()
                        .map(node -> new RunStarted.Node(node.name(), node.rolesLabel()))
                        .toList(),
                topology.versionsByAgent(),
                images,
                command,
                displayName));
        Release.warnings(topology).forEach(warning -> timeline.record(Step.warning(warning)));
        return new RunRecord(folder, file, timeline, command);
    }

    /** Records the verdict, and closes the run file. Does nothing the second time. */
    public void finish(Verdict verdict, String reason) {
        // The file ignores what comes after close(), so only the first verdict is written.
        try (file) {
            timeline.record(new RunFinished(verdict, reason));
        }
    }
}
