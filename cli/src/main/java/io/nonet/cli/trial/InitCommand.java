package io.nonet.cli.trial;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.observe.FileErrors;
import io.nonet.pipeline.internal.cluster.TopologyChoice;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.pipeline.internal.init.FirstFile;
import io.nonet.pipeline.internal.init.Survey;
import io.nonet.pipeline.internal.read.JobPaths;
import io.nonet.pipeline.internal.repository.JobsSchema;
import io.nonet.pipeline.internal.request.TrialKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        header = "Write a first nonet.yaml for the job files in this folder and below.",
        description = {
            "Examines each job file as nonet try --dry-run does, and notes what it lacks. With that file, nonet try starts all jobs with stand-ins.",
            "For each template it writes a render command, and runs it on this computer. A template can run code, so read those of a stranger first.",
            "Also writes nonet.schema.json, with which editors complete the keys. Never replaces a file."
        },
        footer = {"  ./nonet init", "  ./nonet init jobs/", "  ./nonet init --schema > nonet.schema.json"})
public final class InitCommand extends CliCommand {
    private static final String FILE = "nonet.yaml";

    @Parameters(
            paramLabel = "PATH",
            arity = "0..*",
            description = "A job file, or a folder to search. Default: this folder.")
    private List<Path> given = new ArrayList<>();

    @Option(names = "--schema", description = "Only print the JSON Schema of nonet.yaml.")
    private boolean onlySchema;

    @Override
    public Integer call() {
        String schema = JobsSchema.of(TrialKeys.IN_FILE);
        if (onlySchema) {
            terminal.printRaw(schema.stripTrailing());
            return ExitCode.OK;
        }
        Path folder = context.workingDirectory();
        TopologyChoice.defaultFiles(folder).stream().findFirst().ifPresent(existing -> {
            throw new WrongFileException(
                    existing.getFileName() + " exists, and nonet init replaces no file."
                            + "\n  What to do: add jobs to it, as docs/repository.md shows. Or rename it, run this again, and copy its keys into the new one.");
        });
        List<Path> searched = given.isEmpty() ? List.of(folder) : given;
        List<Path> paths = JobPaths.search(folder, searched);
        paths.stream().filter(path -> !Files.isRegularFile(path)).findFirst().ifPresent(path -> {
            throw wrong("expected a job file or a folder, found no " + path);
        });
        terminal.say("Examining " + HumanText.count(paths.size(), "job file"));
        List<Path> folders = searched.stream()
                .map(path -> folder.resolve(path).normalize())
                .filter(Files::isDirectory)
                .toList();
        FirstFile first = Survey.of(context.host(), paths, folders);
        create(folder.resolve(FILE), first.text());
        boolean hasSchema = Files.exists(folder.resolve(FirstFile.SCHEMA), LinkOption.NOFOLLOW_LINKS);
        if (!hasSchema) {
            create(folder.resolve(FirstFile.SCHEMA), schema);
        }
        terminal.print("Wrote " + FILE + " with " + HumanText.count(paths.size(), "job")
                + (hasSchema ? "." : ", and " + FirstFile.SCHEMA + " for your editor."));
        first.summary().forEach(terminal::print);

        return ExitCode.OK;
    }

    private static void create(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new WrongFileException("Cannot write " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
