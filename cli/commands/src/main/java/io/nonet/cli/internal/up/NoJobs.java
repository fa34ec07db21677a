package io.nonet.cli.internal.up;

import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import java.util.List;
import picocli.CommandLine.Command;

/** What {@code nonet up} is given in a build without the checker. */
@Command
final class NoJobs implements UpJobs {
    @Override
    public boolean areGiven() {
        return false;
    }

    @Override
    public String options() {
        return "";
    }

    @Override
    public List<String> words() {
        return List.of();
    }

    @Override
    public void requireNoOptions() {}

    @Override
    public TopologyChoice choose(Settings ofTopology) {
        throw new IllegalStateException("No job is given");
    }

    @Override
    public Read read() {
        throw new IllegalStateException("No job is given");
    }
}
