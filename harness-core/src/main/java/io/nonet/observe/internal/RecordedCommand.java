package io.nonet.observe.internal;

import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.CommandEnded;
import io.nonet.observe.Observation.CommandInput;
import io.nonet.observe.Observation.CommandOutput;
import io.nonet.observe.Observation.CommandStarted;
import io.nonet.observe.Observations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The record of one command that has worked on a cluster that {@code nonet up} left running.
 *
 * @param run the folder of the cluster's run
 * @param observations all that the command recorded, from its {@link CommandStarted} on
 */
public record RecordedCommand(Path run, Observations observations) {
    /** As typed after {@code nonet}, without {@code --name}; what may be secret is masked. */
    public List<String> words() {
        return observations.values(CommandStarted.class).get(0).words();
    }

    public Instant started() {
        return observations.all().get(0).time();
    }

    /** The time of its end; without an {@link #exitCode}, of the last thing that it recorded. */
    public Instant ended() {
        return observations.all().getLast().time();
    }

    /** Empty if it was interrupted or killed, or still runs. */
    public OptionalInt exitCode() {
        return observations.values(CommandEnded.class).stream()
                .mapToInt(CommandEnded::exitCode)
                .findFirst();
    }

    /**
     * The last lines of an {@code exec} on each node on which it failed, by the nodes' names. There are none if it had a terminal, or in the
     * records of earlier releases.
     */
    public List<CommandOutput> outputs() {
        return observations.values(CommandOutput.class).stream()
                .sorted(Comparator.comparing(CommandOutput::node))
                .toList();
    }

    /** The ids, such as {@code f1}, of the faults that it took to this stage, in that order. */
    public List<String> faults(FaultStage stage) {
        return observations.values(Observation.Fault.class).stream()
                .filter(fault -> fault.stage() == stage)
                .map(fault -> fault.id().split(" ", 2)[0])
                .distinct()
                .toList();
    }

    /** Whether it had a terminal, a pipe or a file as its input, of which nothing is kept. */
    public boolean usedStandardInput() {
        return observations.values(CommandInput.class).stream()
                .anyMatch(input -> input.name().equals(CommandInput.STANDARD_INPUT));
    }

    /** The files and folders that it read, by their paths as typed, each with its copy if the run has one. */
    public Map<String, Optional<Path>> files() {
        Map<String, Optional<Path>> files = new LinkedHashMap<>();
        for (CommandInput input : observations.values(CommandInput.class)) {
            Optional<Path> copy = input.copy().map(path -> run.resolve(path).normalize());
            files.put(input.name(), copy.filter(path -> path.startsWith(run) && Files.exists(path)));
        }
        files.remove(CommandInput.STANDARD_INPUT);
        return files;
    }
}
