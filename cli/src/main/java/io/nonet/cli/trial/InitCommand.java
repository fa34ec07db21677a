package io.nonet.cli.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.trial.FirstFile.Examined;
import io.nonet.cluster.Parallel;
import io.nonet.jobs.internal.settings.Settings;
import io.nonet.junit.Story;
import io.nonet.observe.FileErrors;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.cluster.Parser;
import io.nonet.pipeline.internal.cluster.TopologyChoice;
import io.nonet.pipeline.internal.cluster.TopologyKeys;
import io.nonet.pipeline.internal.host.Host;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.pipeline.internal.read.JobPaths;
import io.nonet.pipeline.internal.repository.JobsSchema;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        header = "Write a first nonet.yaml for the job files in this folder and below.",
        description = {
            "Examines each job file as nonet try --dry-run does, and notes what it lacks. With that file, nonet try starts all jobs with stand-ins.",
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
        List<Path> paths = JobPaths.search(folder, given.isEmpty() ? List.of(folder) : given);
        paths.stream().filter(path -> !Files.isRegularFile(path)).findFirst().ifPresent(path -> {
            throw wrong("expected a job file or a folder, found no " + path);
        });
        terminal.say("Examining " + HumanText.count(paths.size(), "job file"));
        FirstFile first = new FirstFile(examine(paths));
        create(folder.resolve(FILE), first.text());
        boolean hasSchema = Files.exists(folder.resolve(FirstFile.SCHEMA), LinkOption.NOFOLLOW_LINKS);
        if (!hasSchema) {
            create(folder.resolve(FirstFile.SCHEMA), schema);
        }
        terminal.print("Wrote " + FILE + " with " + HumanText.count(paths.size(), "job")
                + (hasSchema ? "." : ", and " + FirstFile.SCHEMA + " for your editor."));
        first.summary().forEach(terminal::print);
        terminal.print("Next: ./nonet try starts them all with stand-ins.");
        return ExitCode.OK;
    }

    private List<Examined> examine(List<Path> paths) {
        Host host = context.host();
        Settings ignoringFiles = Settings.NONE.with(TopologyKeys.NO_CONFIG, "true");
        JobCluster cluster = new JobCluster(host, ignoringFiles, new TopologyChoice(host, ignoringFiles));
        Topology base = cluster.choice().topology();
        Topology offline = base.toBuilder().offline(true).build();
        Map<Path, Examined> examined = new ConcurrentHashMap<>();
        try (Parser parser = new Parser(host, base)) {
            Parallel.forEach(Parser.AT_ONCE, paths, path -> {
                String name = host.folder().relativize(path.normalize()).toString();
                try {
                    JobFile file = JobPaths.read(path, name);
                    JobFile withStandIns = file.withNeeds(JobNeeds.NONE.withStandIns());
                    examined.put(
                            path,
                            new Examined(
                                    name,
                                    parser.examine(List.of(file), base, cluster).get(0),
                                    parser.examine(List.of(withStandIns), offline, cluster)
                                            .get(0)));
                } catch (JobFileException e) {
                    DryRun refused = DryRun.refused(name, Story.reason(e));
                    examined.put(path, new Examined(name, refused, refused));
                }
            });
        }
        return paths.stream().map(path -> requireNonNull(examined.get(path))).toList();
    }

    private static void create(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new WrongFileException("Cannot write " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
