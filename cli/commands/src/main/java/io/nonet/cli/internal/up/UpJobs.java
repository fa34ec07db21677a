package io.nonet.cli.internal.up;

import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Optional;

/** The jobs that {@code nonet up} starts, as a mixin with their options. The checker implements it. */
public interface UpJobs {

    /** The names of its options, with spaces between them. */
    String options();

    /** Refuses an option for jobs, if there is no job. */
    void requireNoOptions();

    /** The jobs that the command line names; empty if it names none. */
    Optional<Given> given();

    /** Jobs whose files were not read yet. */
    interface Given {
        /** Their part of the command line. */
        List<String> words();

        /** Returns the topology that these options choose, together with what the jobs' own file says of the cluster. */
        TopologyChoice choose(Settings ofTopology);

        /** Reads the jobs. Call it after {@link #choose}. */
        Read read();
    }

    /** Jobs whose files were read. */
    interface Read {
        /** Adds to a topology what the jobs need; empty if none of them can run. */
        Optional<Topology> fit(Topology chosen);

        /** Why some were refused, in lines for the terminal. */
        List<String> problems();

        /** The exit code that those refusals amount to. */
        int exitCode();

        /** The files of the jobs that can start, as the user would name them. */
        List<String> startable();

        /** Starts them, prints the result, and returns the exit code. */
        int start(String cluster, boolean json);
    }
}
