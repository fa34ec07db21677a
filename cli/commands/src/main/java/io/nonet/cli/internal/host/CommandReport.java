package io.nonet.cli.internal.host;

import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.Observation;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.RunFile;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.observe.internal.SummaryFile;
import io.nonet.reports.RunIndex;
import io.nonet.reports.model.internal.UnusableFolderException;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The index and the summaries in {@code runs/}, which tell of all runs of the last command. They are never an earlier command's, and never
 * green after an interrupt. If they cannot be written, it prints a message: the results are valid without them. Thread-safe.
 */
public final class CommandReport implements AutoCloseable {
    /** The time allowed for the runs to record the interrupt. One that takes longer is reported as incomplete. */
    private static final Duration TO_END = Duration.ofSeconds(10);

    private final Host host;
    private final String title;
    private final List<Path> runFiles = new CopyOnWriteArrayList<>();
    private final InterruptHandler handler;

    /** Removes the earlier command's files, and handles an interrupt until it is closed. */
    public CommandReport(Host host, String title) {
        this.host = host;
        this.title = title;
        removeEarlier(host);
        this.handler = new InterruptHandler(signal -> interrupted());
    }

    /** Removes the earlier summaries, for a command that has long work to do before its first run, during which it may be stopped. */
    public static void removeEarlier(Host host) {
        for (SummaryFile file : SummaryFile.values()) {
            try {
                OutputFile.deleteDefault(file.in(runs(host)), file.format());
            } catch (IOException e) {
                host.say("nonet: cannot remove the report of an earlier run: " + FileErrors.fileAndReason(e));
            }
        }
    }

    private static Path runs(Host host) {
        return host.folder().resolve("runs");
    }

    /** Adds the folder of a run that has begun. */
    public void add(Path run) {
        runFiles.add(run.resolve("run.json"));
    }

    /** Writes all files. Returns the page of the only run, or else the index; empty if there is no run. */
    public Optional<Path> write() {
        return handler.step(this::writeAll);
    }

    private Optional<Path> writeAll() {
        try {
            Optional<Path> index = RunIndex.writeReports(runs(host), title, List.copyOf(runFiles));
            index.ifPresent(written -> tellOtherNames());
            if (runFiles.size() != 1) {
                return index;
            }
            Path page = runFiles.get(0).resolveSibling("report.html");
            // If this page could not be made, the index says why.
            return Files.exists(page) ? Optional.of(page) : index;
        } catch (UnusableFolderException e) {
            host.say("nonet: cannot write the report: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** A CI that reads the usual name would show the user's file as the result. */
    private void tellOtherNames() {
        for (SummaryFile file : SummaryFile.OF_RUNS) {
            Path usual = file.in(runs(host));
            if (!OutputFile.isFreeForDefault(usual, file.format())) {
                host.say("nonet: " + usual + " is not Nonet's or was edited, so it stays. The report is in "
                        + OutputFile.otherName(usual).getFileName());
            }
        }
    }

    void interrupted() {
        handler.awaitStep();
        List<Path> notPassed = new ArrayList<>(runFiles);
        try {
            Waiting.await("the end of the runs")
                    .pollInSameThread()
                    .atMost(TO_END)
                    .until(() -> {
                        notPassed.removeIf(file -> verdict(file).equals(Optional.of(Verdict.PASSED)));
                        return notPassed.stream().allMatch(file -> verdict(file).isPresent());
                    });
        } catch (ConditionTimeoutException | RunFileException expected) {
            // The reports say so.
        }
        if (notPassed.isEmpty()) {
            recordInterrupt();
        }
        writeAll().ifPresent(page -> host.say("report: " + page));
    }

    private static Optional<Verdict> verdict(Path runFile) {
        return RunFileReader.read(runFile).observations().finished().map(Observation.RunFinished::verdict);
    }

    /** Between two runs, there is none that could tell of it. */
    private void recordInterrupt() {
        RunFolder folder = RunFolder.create(runs(host), "interrupted", host.clock());
        try (RunFile file = RunFile.create(folder.runFile())) {
            Timeline timeline = Timeline.start(host.clock());
            timeline.addListener(file);
            timeline.record(new Observation.RunStarted(
                    folder.runId(),
                    "interrupted",
                    host.clock().instant(),
                    Optional.empty(),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    title,
                    Optional.of("the rest of " + title)));
            timeline.record(new Observation.RunFinished(Verdict.INCONCLUSIVE, "interrupted"));
        }
        add(folder.path());
    }

    @Override
    public void close() {
        handler.close();
    }
}
