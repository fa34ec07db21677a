package io.nonet.observe.internal;

import io.nonet.observe.Observation;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.files.internal.RunFileException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The recorded history of a cluster that {@code nonet up} has left running. Its {@code run.json} ends with the launch. Each later command
 * writes a run file of its own in {@code commands/}, so commands need no lock, and one that is killed cannot spoil what the others record.
 *
 * @param folder the run's folder
 */
public record KeptRun(Path folder) {
    private static final int MOST_COMMANDS = 5000;

    /** The size limit of all commands, with the copies of their files. */
    public static final int MOST_MEBIBYTES = 64;

    public static final String FULL =
            "the record has reached its limit of " + MOST_COMMANDS + " commands or " + MOST_MEBIBYTES + " MiB";

    public static final String INCOMPLETE =
            "the record is incomplete: some commands could not be recorded in full, as on a full disk or at a power cut";

    public KeptRun {
        folder = folder.toAbsolutePath().normalize();
    }

    /** The run to which this {@code run.json} belongs. If it is not that of a kept cluster, it has no commands. */
    public static KeptRun of(Path runFile) {
        return new KeptRun(runFile.toAbsolutePath().resolveSibling("."));
    }

    public Path runFile() {
        return folder.resolve("run.json");
    }

    /** A run file with what Nomad's servers have told of the past, and with warnings of what could not be saved. */
    public Path gatheredFile() {
        return folder.resolve("gathered.json");
    }

    /** Returns its observations, at the times at which they happened, and a warning if the record {@linkplain #lacksCommands lacks commands}. */
    public List<TimedObservation<?>> gathered() {
        List<TimedObservation<?>> all = new ArrayList<>(read(gatheredFile()));
        firstLoss().ifPresent(time -> all.add(new TimedObservation<>(time, 0, Observation.Step.warning(INCOMPLETE))));
        return all;
    }

    /** Notes that a command, or part of it, could not be recorded. It takes only an empty file, for which a full disk still has room. */
    public void markIncomplete() throws IOException {
        if (!Files.exists(incomplete())) {
            OwnerOnly.createFile(incomplete());
        }
    }

    /** Not in the folder of the commands, which the disk may have had no room for. */
    private Path incomplete() {
        return folder.resolve("incomplete");
    }

    /** Whether commands are missing, or parts of them, for another reason than the {@linkplain #isFull size limit}. */
    public boolean lacksCommands() {
        return firstLoss().isPresent();
    }

    /** A power cut leaves no mark, but empty files. */
    private Optional<Instant> firstLoss() {
        return Stream.concat(Stream.of(incomplete().toFile()), commandFiles().stream())
                .filter(file -> file.isFile() && file.length() == 0)
                .map(file -> Instant.ofEpochMilli(file.lastModified()))
                .min(Comparator.naturalOrder());
    }

    /** How many more bytes the commands may take; 0 if there is no room for another command. */
    public long room() throws IOException {
        try (Stream<Path> all = Files.walk(commandsFolder())) {
            long used = all.mapToLong(file -> file.toFile().length()).sum();
            return isFull() || commandFiles().size() >= MOST_COMMANDS
                    ? 0
                    : Math.max(0, ((long) MOST_MEBIBYTES << 20) - used);
        }
    }

    public void markFull() throws IOException {
        OwnerOnly.write(commandsFolder().resolve("full"), new byte[0]);
    }

    private List<File> commandFiles() {
        File[] files = commandsFolder().toFile().listFiles((parent, name) -> name.endsWith(".json"));
        return files == null ? List.of() : List.of(files);
    }

    public Path commandsFolder() {
        return folder.resolve("commands");
    }

    /** Whether commands are missing at the end, since the record has reached its size limit. */
    public boolean isFull() {
        return Files.exists(commandsFolder().resolve("full"));
    }

    /** The commands after the launch, in the order in which they began. Those of several shells may overlap. */
    public List<RecordedCommand> commands() {
        List<RecordedCommand> commands = new ArrayList<>();
        for (File file : commandFiles()) {
            List<TimedObservation<?>> seen = read(file.toPath());
            if (!seen.isEmpty() && seen.get(0).observation() instanceof Observation.CommandStarted) {
                commands.add(new RecordedCommand(folder, new Observations(seen)));
            }
        }
        commands.sort(Comparator.comparing(RecordedCommand::started));
        return commands;
    }

    /** The observations after {@code run-started}, as far as they can be read. */
    private static List<TimedObservation<?>> read(Path file) {
        List<TimedObservation<?>> seen = new ArrayList<>();
        try {
            RunFileReader.read(file, seen::add);
        } catch (RunFileException e) {
            // Its process was killed before its first line, or the computer lost power.
        }
        return seen.isEmpty() ? seen : seen.subList(1, seen.size());
    }
}
