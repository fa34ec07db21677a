package io.nonet.cli.internal.record;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.SecretMask;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.CommandEnded;
import io.nonet.observe.Observation.CommandInput;
import io.nonet.observe.Observation.CommandStarted;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RunFile;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records one command in the history of the long-lived cluster to which it connects, which {@code nonet up} has launched. If that fails, it
 * warns once, and the command goes on. Thread-safe.
 */
public final class CommandRecorder {
    /** These change nothing. The dashboard records each of its buttons, and {@code up} its jobs. */
    private static final Set<String> UNRECORDED =
            Set.of("up", "status", "faults", "logs", "report", "dashboard", "hold-ways");

    /** These lead past the record, or have runs of their own. Only their start and their end are recorded. */
    private static final Set<String> TRACED =
            Set.of("env", "ui", "forward", "try", "rehearse", "scenario", "torture", "bug", "selftest", "down");

    /** After these, logs or allocations may be out of reach. */
    private static final Set<String> DESTRUCTIVE = Set.of("stop", "down", "node", "snapshot");

    /** Requests leave half of the record to the commands. */
    private static final long RESERVED_BYTES = (long) KeptRun.MOST_MEBIBYTES << 19;

    private final CliContext context;
    private final List<String> words;
    private final Timeline timeline;
    private @Nullable KeptRun run;
    private boolean dropsRequests;
    private @Nullable Output output;

    /** @param room how long the file may get */
    private record Output(KeptRun run, Path path, RunFile file, long room) {}

    /** @param typed the words after {@code nonet} */
    public CommandRecorder(CliContext context, List<String> typed) {
        this.context = context;
        this.words = withoutName(typed);
        this.timeline = Timeline.start(context.clock());
    }

    private static List<String> withoutName(List<String> typed) {
        int end = typed.contains("--") ? typed.indexOf("--") : typed.size();
        List<String> words = new ArrayList<>();
        for (int i = 0; i < end; i++) {
            String word = typed.get(i);
            if (word.equals("--name")) {
                i++;
            } else if (!word.startsWith("--name=") && !word.equals(CliCommand.DEBUG)) {
                words.add(word);
            }
        }
        words.addAll(typed.subList(end, typed.size()));
        return words;
    }

    /**
     * Starts the record, and adds what the cluster's timeline gets from now on. A command may connect several times.
     *
     * @param inputs see {@link CliCommand#inputs}
     */
    public void connected(
            ProvisionedCluster found,
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines,
            List<String> inputs) {
        if (!UNRECORDED.contains(words.get(0))) {
            record(found, cluster, provisioner, directory, machines, inputs);
        }
    }

    /** Starts the record of {@code nonet up} once it turns to its jobs. Returns the folder of the cluster's run, if it has one. */
    public Optional<RunFolder> startsJobs(
            ProvisionedCluster found,
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines) {
        record(found, cluster, provisioner, directory, machines, List.of());
        return ClusterRuns.runOf(found).map(kept -> RunFolder.of(kept.folder()));
    }

    /**
     * Adds the jobs that it has submitted, so that a replay can start them.
     *
     * @param ofJobs makes their record
     */
    public synchronized void startedJobs(ClusterDirectory directory, Function<List<String>, JobsRecord> ofJobs) {
        if (output == null) {
            return;
        }
        KeptRun kept = output.run();
        String stem = output.path().toString().replaceFirst("\\.json$", "-");
        try {
            StoredValues.lend(directory, stored -> {
                JobsRecord jobs = ofJobs.apply(stored);
                int number = 0;
                for (Map.Entry<String, String> text : jobs.texts().entrySet()) {
                    Path copy = Path.of(stem + number++);
                    RunFolder.of(kept.folder())
                            .attach(
                                    kept.folder().relativize(copy).toString(),
                                    SecretMask.text(text.getValue(), stored));
                    timeline.record(new CommandInput(
                            text.getKey(),
                            Optional.of(kept.folder().relativize(copy).toString())));
                }
                for (String folder : jobs.folders()) {
                    timeline.record(input(kept, folder, Path.of(stem + number++), stored));
                }
                jobs.call().ifPresent(timeline::record);
            });
        } catch (IOException | RuntimeException e) {
            giveUp(e);
        }
    }

    private void record(
            ProvisionedCluster found,
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines,
            List<String> inputs) {
        Optional<KeptRun> run = ClusterRuns.runOf(found);
        if (run.isEmpty()) {
            return;
        }
        begin(run.get(), cluster, provisioner, directory, machines, inputs);
        if (!TRACED.contains(words.get(0))) {
            long from = cluster.timeline().nanos();
            cluster.timeline().addListener(seen -> {
                if (seen.nanos() > from) {
                    add(seen.observation());
                }
            });
        }
    }

    private synchronized void begin(
            KeptRun run,
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines,
            List<String> inputs) {
        if (this.run != null) {
            return;
        }
        this.run = run;
        try {
            if (DESTRUCTIVE.contains(words.get(0))) {
                new Gathering(run, cluster, provisioner, directory, machines).save();
            }
            if (!TRACED.contains(words.get(0))) {
                RunFolder.of(run.folder()).makeLatest();
            }
            OwnerOnly.createFolders(run.commandsFolder());
            long room = run.room();
            requireRoom(run, room);
            String id = timeline.instant().toEpochMilli() + "-"
                    + UUID.randomUUID().toString().substring(0, 8);
            Path path = run.commandsFolder().resolve(id + ".json");
            RunFile file = RunFile.create(path);
            output = new Output(run, path, file, room);
            timeline.keepSecret(directory.secrets());
            timeline.addListener(file);
            timeline.record(RunFileReader.read(run.runFile()).started());
            TypedIds ids = TypedIds.in(words, cluster);
            StoredValues.lend(directory, stored -> {
                List<String> masked = SecretMask.words(ids.words(), stored);
                timeline.record(new CommandStarted(masked));
                if (!TRACED.contains(words.get(0))) {
                    Exporter.callOf(masked, cluster.topology()).ifPresent(timeline::record);
                }
                ids.nodes().forEach(timeline::record);
                for (int i = 0; i < inputs.size(); i++) {
                    timeline.record(
                            input(run, inputs.get(i), run.commandsFolder().resolve(id + "-" + i), stored));
                }
            });
        } catch (IOException | RuntimeException e) {
            giveUp(e);
        }
    }

    private CommandInput input(KeptRun run, String name, Path copy, List<String> stored) {
        boolean isCopied = !name.equals(CommandInput.STANDARD_INPUT)
                && InputCopy.write(
                        context.workingDirectory().resolve(name),
                        copy,
                        text -> timeline.redaction().apply(SecretMask.text(text, stored)));
        return new CommandInput(
                SecretMask.words(List.of(name)).get(0),
                isCopied ? Optional.of(run.folder().relativize(copy).toString()) : Optional.empty());
    }

    private synchronized void add(Observation seen) {
        if (output == null) {
            return;
        }
        try {
            long room = output.room() - Files.size(output.path());
            requireRoom(output.run(), room);
            if (!(seen instanceof Request) || room > RESERVED_BYTES) {
                timeline.record(masked(seen));
            } else if (!dropsRequests) {
                dropsRequests = true;
                timeline.record(Step.warning("the record is half full, so it leaves out further requests"));
            }
        } catch (IOException | RuntimeException e) {
            giveUp(e);
        }
    }

    /** An agent that refuses a file may quote it. */
    private static Observation masked(Observation seen) {
        return seen instanceof Step step && step.error().isPresent()
                ? step.failedAfter(
                        step.duration().orElse(Duration.ZERO),
                        SecretMask.text(step.error().get()))
                : seen;
    }

    private static void requireRoom(KeptRun run, long room) throws IOException {
        if (room <= 0) {
            run.markFull();
            throw new IOException(KeptRun.FULL + ". A new cluster starts a new record.");
        }
    }

    private void giveUp(Exception cause) {
        context.terminal().say("nonet: warning: this command is not recorded in full: " + FileErrors.reason(cause));
        close();
        try {
            if (run != null && !run.isFull()) {
                run.markIncomplete();
            }
        } catch (IOException e) {
            // The warning is all that can be done.
        }
    }

    /** Records why the command fails. */
    public void failed(Exception cause) {
        // The run of a trial has its own secrets, which are not known here.
        if (!TRACED.contains(words.get(0))) {
            add(Step.failed("nonet " + words.get(0), Duration.ZERO, String.valueOf(cause.getMessage())));
        }
    }

    /** Ends the record. After {@code nonet down} it writes the report, and says where. */
    public synchronized void ended(int exitCode) {
        add(new CommandEnded(exitCode));
        close();
        if (run != null && words.get(0).equals("down")) {
            ClusterRuns.writeReport(context, run);
        }
    }

    private void close() {
        try {
            if (output != null) {
                output.file().close();
            }
        } catch (RunFileException e) {
            // Each line was written when it was recorded.
        }
        output = null;
    }
}
