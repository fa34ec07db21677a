package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.KeyOptions;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of all commands that launch a cluster. */
public final class TopologyOptions extends KeyOptions {
    private @Nullable TopologyChoice choice;

    public TopologyOptions() {
        super(TopologyKeys.ALL);
    }

    private TopologyOptions(List<Key> keys) {
        super(keys);
    }

    /** For a command that also works on Consul alone. */
    public static TopologyOptions withNoNomad() {
        return new TopologyOptions(Stream.concat(TopologyKeys.ALL.stream(), Stream.of(TopologyKeys.NO_NOMAD))
                .toList());
    }

    /** Returns the same choice each time, so that the file is read once. */
    public TopologyChoice choice() {
        if (choice == null) {
            choice = new TopologyChoice(context().host(), settings());
        }
        return choice;
    }
}
