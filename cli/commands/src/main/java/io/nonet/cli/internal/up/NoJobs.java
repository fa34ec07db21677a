package io.nonet.cli.internal.up;

import picocli.CommandLine.Command;
import io.nonet.cli.internal.settings.Settings;
import java.util.List;
import io.nonet.cli.internal.settings.TopologyChoice;
/** What {@code nonet up} is given in a build without the checker. */
@Command
public final class NoJobs implements UpJobs {
@Override
public boolean areGiven() { return false; }

@Override
public String options() { return ""; }

@Override
public List<String> words() { return List.of(); }

@Override
public void requireNoOptions() {}

@Override
public TopologyChoice choose(Settings ofTopology) { throw new IllegalStateException("No job is given"); }

@Override
public Read read() { throw new IllegalStateException("No job is given"); }
}
