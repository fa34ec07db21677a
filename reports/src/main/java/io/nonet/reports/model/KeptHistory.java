package io.nonet.reports.model;

import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RunFileReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The recorded changes of leaders, members, clients and allocations in a cluster that {@code nonet up} left running. */
public final class KeptHistory {
    private static final Set<Class<?>> CHANGES =
            Set.of(LeaderChanged.class, MembersChanged.class, NodeRegistered.class, AllocationChanged.class);

    private KeptHistory() {}

    /**
     * Returns the changes in the order of time, from the end of the launch on.
     *
     * @throws io.nonet.observe.files.internal.RunFileException if the run cannot be read
     */
    public static List<TimedObservation<?>> read(Path runFile) {
        KeptRun run = KeptRun.of(runFile);
        List<TimedObservation<?>> launch =
                RunFileReader.read(runFile).observations().all();
        AgentHistory agents = new AgentHistory(launch.get(0));
        new NodeFiles(run.folder().resolve(NodeFiles.FOLDER), launch.get(0)).read(List.of(agents));
        return new WorkByHand(run, launch.get(0), launch.getLast().nanos())
                .with(agents).stream()
                        .filter(seen -> CHANGES.contains(seen.observation().getClass()))
                        .toList();
    }
}
