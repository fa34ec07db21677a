package io.nonet.export.internal;

import io.nonet.cli.internal.record.Export;
import io.nonet.cli.internal.record.Exporter;
import io.nonet.observe.Observation.CommandCalled;
import io.nonet.observe.internal.KeptRun;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The way into this module. */
public final class RecordExporter implements Exporter {
    @Override
    public Optional<CommandCalled> call(List<String> words, Topology topology) {
        return Calls.of(words, topology);
    }

    @Override
    public Export script(Path runFile) {
        return ReplayScript.write(ReplayReader.read(KeptRun.of(runFile)));
    }

    @Override
    public Export test(Path runFile, Path file) {
        return JunitReplay.write(ReplayReader.read(KeptRun.of(runFile)), file);
    }
}
