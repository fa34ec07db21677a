package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.KeyOptions;
import io.nonet.pipeline.internal.cluster.TopologyChoice;
import io.nonet.pipeline.internal.cluster.TopologyKeys;
import org.jspecify.annotations.Nullable;

/** The options of all commands that launch a cluster. */
public final class TopologyOptions extends KeyOptions {
    private @Nullable TopologyChoice choice;

    public TopologyOptions() {
        super(TopologyKeys.ALL);
    }

    /** Returns the same choice each time, so that the file is read once. */
    public TopologyChoice choice() {
        if (choice == null) {
            choice = new TopologyChoice(context().host(), settings());
        }
        return choice;
    }
}
