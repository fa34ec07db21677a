package io.nonet.reports;

import io.nonet.observe.files.internal.RunFileException;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFormat;
import io.nonet.observe.internal.SummaryFile;
import io.nonet.reports.internal.html.IndexView;
import io.nonet.reports.internal.html.Page;
import io.nonet.reports.internal.machine.JunitXml;
import io.nonet.reports.internal.machine.Markdown;
import io.nonet.reports.internal.machine.OpenTestReport;
import io.nonet.reports.internal.machine.SummaryJson;
import io.nonet.reports.internal.machine.UnreadableRun;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.internal.KnownRuns;
import io.nonet.reports.model.internal.UnusableFolderException;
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
 * Writes report files: the page of a single run, or the reports of all runs of a {@code mvn verify} or {@code nonet scenario run} and an
 * index page with links to them. If the user has a file of such a name, that stays, and Nonet's gets the prefix {@code nonet-}.
 */
public final class RunIndex {

    private final Path folder;
    private final List<IndexView.Row> rows = new ArrayList<>();
    private final List<UnreadableRun> unreadable = new ArrayList<>();

    private RunIndex(Path folder) {
        this.folder = folder;
    }

    /**
     * Writes the web page {@code report.html} beside the run file and replaces an older one. Only its owner may read it, as for the
     * run file.
     *
     * @return the page
     * @throws UnusableFolderException when the file cannot be written
     */
    public static Path writePage(Path runFile, RunReport run) {
        Path runs = runFile.toAbsolutePath().resolveSibling("..").normalize();
        return writePage(runFile, run, indexIn(runs).filter(Files::exists));
    }

    private static Path writePage(Path runFile, RunReport run, Optional<Path> index) {
        Path own = runFile.toAbsolutePath().resolveSibling(".").normalize();
        String link = index.map(file -> own.relativize(file).toString().replace('\\', '/'))
                .orElse("");
        return write(runFile.resolveSibling("report.html"), OutputFormat.HTML, Page.ofRun(run, link));
    }

    /** The place of Nonet's index in a folder of runs; empty if the user has files of both its names. */
    private static Optional<Path> indexIn(Path folder) {
        Path usual = SummaryFile.INDEX.in(folder);
        return Stream.of(usual, OutputFile.otherName(usual))
                .filter(file -> OutputFile.isFreeForDefault(file, OutputFormat.HTML))
                .findFirst();
    }

    /**
     * Writes a page for each run, an index page, and {@code summary.json}, {@code summary.md}, {@code junit.xml} and
     * {@code open-test-report.xml} for all runs together. Replaces older ones. If a run cannot be read, all of these say so, and
     * the other runs still get their reports.
     *
     * @param folder the folder of the runs, and of the index
     * @param title the heading of the index page
     * @return the index page; empty if there are no runs, and then nothing is written
     * @throws UnusableFolderException when the index cannot be written
     */
    public static Optional<Path> writeReports(Path folder, String title, List<Path> runFiles) {
        if (runFiles.isEmpty()) {
            return Optional.empty();
        }
        RunIndex index = new RunIndex(folder.toAbsolutePath().normalize());
        runFiles.forEach(index::add);
        return Optional.of(index.write(title));
    }

    /**
     * Writes the reports of the runs that began at a certain time or later. No Java code calls this: in {@code mvn verify} an Ant
     * task in Nonet's {@code pom.xml} does, after the scenarios. Users may have copied that task, so this class keeps its name.
     *
     * @param arguments the folder of the runs, the time as in their names, and the title of the index
     */
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        writeReports(folder, arguments[2], new KnownRuns(folder).since(arguments[1]));
    }

    private void add(Path runFile) {
        try {
            RunReport run = RunReader.read(runFile);
            rows.add(new IndexView.Row(run.brief(), relative(writePage(runFile, run, indexIn(folder)))));
        } catch (RunFileException | UnusableFolderException e) {
            unreadable.add(unreadable(runFile, String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            // A bug in one report must not prevent the others.
            unreadable.add(unreadable(runFile, runFile + ": the report failed: " + e));
        }
    }

    private UnreadableRun unreadable(Path runFile, String problem) {
        Path file = runFile.toAbsolutePath().normalize();
        String run = file.getName(file.getNameCount() - 2).toString();
        return UnreadableRun.of(run, relative(file), problem, lastModified(file));
    }

    private static Instant lastModified(Path runFile) {
        try {
            return Files.getLastModifiedTime(runFile).toInstant();
        } catch (IOException e) {
            return Instant.EPOCH;
        }
    }

    private String relative(Path file) {
        return folder.relativize(file.toAbsolutePath().normalize()).toString().replace('\\', '/');
    }

    private Path write(String title) {
        List<RunReport> runs = rows.stream().map(IndexView.Row::run).toList();
        write(SummaryFile.JSON, SummaryJson.write(runs, unreadable));
        write(SummaryFile.MARKDOWN, Markdown.write(runs, unreadable));
        write(SummaryFile.JUNIT, JunitXml.write(runs, unreadable));
        write(SummaryFile.OPEN_TEST_REPORT, OpenTestReport.write(runs, unreadable));
        List<String> problems = unreadable.stream().map(UnreadableRun::problem).toList();
        rows.sort(Comparator.comparing(IndexView.Row::run, RunReport.WORST_FIRST));
        return write(SummaryFile.INDEX, Page.ofRuns(new IndexView(title, rows, problems)));
    }

    private Path write(SummaryFile file, String text) {
        return write(file.in(folder), file.format(), text);
    }

    private static Path write(Path file, OutputFormat format, String text) {
        try {
            return OutputFile.writeDefault(file, format, text);
        } catch (IOException e) {
            String remedy = "Check the permissions and the free space of its folder, or write a single report elsewhere"
                    + " with nonet report --output FILE.";
            throw new UnusableFolderException("The report " + file + " can't be written", remedy, e);
        }
    }
}
