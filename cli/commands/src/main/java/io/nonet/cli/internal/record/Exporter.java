package io.nonet.cli.internal.record;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.observe.Observation.CommandCalled;
import io.nonet.support.internal.Implementations;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Turns the record of a kept cluster into a script or a test. The module nonet-export implements it. */
public interface Exporter {
    static Exporter installed() {
        return Implementations.of(Exporter.class, "nonet-export");
    }

    /** The call of an operator that a command line stands for, as data; empty if it is no such command, or the export is not installed. */
    static Optional<CommandCalled> callOf(List<String> words, Topology topology) {
        return Implementations.find(Exporter.class).flatMap(exporter -> exporter.call(words, topology));
    }

    Optional<CommandCalled> call(List<String> words, Topology topology);

    /**
     * A script for a POSIX shell.
     *
     * @throws WrongFileException if the run is not that of a kept cluster, or has no commands
     */
    Export script(Path runFile);

    /**
     * A class for JUnit 5.
     *
     * @param file where the test will be, which decides its class and its package
     * @throws WrongFileException as {@link #script}, and if no class can have this file
     */
    Export test(Path runFile, Path file);
}
