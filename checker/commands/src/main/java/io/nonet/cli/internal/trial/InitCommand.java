package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.pipeline.internal.init.FirstFile;
import io.nonet.pipeline.internal.init.FoundFiles;
import io.nonet.pipeline.internal.init.Survey;
import io.nonet.pipeline.internal.repository.JobsSchema;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.VisibleText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        header = "Write a first nonet.yaml for the job files in this folder and below.",
        description = {
            "Examines each job file as nonet try --dry-run does, and notes what it lacks. With that file, nonet try starts all jobs: with their own programs, or with stand-ins if those cannot run.",
            "For each template it writes a render command, and asks whether to run it on this host, since a template can run code. Without a terminal it runs none. It passes over what Git ignores.",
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

    @Option(names = "--render", description = "Run the render commands of templates without asking.")
    private boolean render;

    @Option(names = "--no-render", description = "Write the render commands of templates, but do not run them.")
    private boolean noRender;

    @Option(
            names = "--consul",
            paramLabel = "VERSION",
            description = "The version of Consul that you run, for the key versions.")
    private Optional<String> consul = Optional.empty();

    @Option(
            names = "--nomad",
            paramLabel = "VERSION",
            description =
                    "The version of Nomad that you run, which then reads the files. Without it, newer settings are left out or translated.")
    private Optional<String> nomad = Optional.empty();

    @Override
    public Integer call() {
        String schema = JobsSchema.of(TrialKeys.IN_FILE);
        if (onlySchema) {
            terminal.printRaw(schema.stripTrailing());
            return ExitCode.OK;
        }
        if (render && noRender) {
            throw wrong("expected --render or --no-render, found both");
        }
        Path folder = context.workingDirectory();
        TopologyChoice.defaultFiles(folder).stream().findFirst().ifPresent(existing -> {
            throw new WrongFileException(
                    existing.getFileName() + " exists, and nonet init replaces no file."
                            + "\n  What to do: add jobs to it, as docs/ci.md shows. Or rename it, run this again, and copy its keys into the new one.");
        });
        Map<Key, String> versions = versions();
        FoundFiles found = FoundFiles.search(folder, given.isEmpty() ? List.of(folder) : given);
        List<Path> paths = found.files();
        paths.stream().filter(path -> !Files.isRegularFile(path)).findFirst().ifPresent(path -> {
            throw wrong("expected a job file or a folder, found no " + path);
        });
        terminal.say("Examining " + MessageText.count(paths.size(), "job file"));
        FirstFile first = Survey.of(context.host(), found, versions, this::mayRender);
        create(folder.resolve(FILE), first.text());
        boolean hasSchema = Files.exists(folder.resolve(FirstFile.SCHEMA), LinkOption.NOFOLLOW_LINKS);
        if (!hasSchema) {
            create(folder.resolve(FirstFile.SCHEMA), schema);
        }
        terminal.print("Wrote " + FILE + " with " + MessageText.count(paths.size(), "job")
                + (hasSchema ? "." : ", and " + FirstFile.SCHEMA + " for your editor."));
        first.summary().forEach(terminal::print);

        return ExitCode.OK;
    }

    private Map<Key, String> versions() {
        Map<Key, String> versions = new HashMap<>();
        consul.ifPresent(version -> versions.put(TopologyKeys.CONSUL, version));
        nomad.ifPresent(version -> versions.put(TopologyKeys.NOMAD, version));
        versions.forEach((key, version) -> {
            if (version.contains("=")) {
                throw wrong(key.option() + ": expected one version for all nodes, found " + version);
            }
        });
        return versions;
    }

    private boolean mayRender(List<String> templates) {
        if (render || noRender) {
            return render;
        }
        terminal.say("Rendering a template can run its author's code on this host. Templates:");
        templates.forEach(name -> terminal.say("  " + VisibleText.of(name)));
        if (!Terminal.isInteractive()) {
            terminal.say("There is no terminal to ask on, so none is rendered. --render allows it.");
            return false;
        }
        return terminal.confirms("Render " + MessageText.count(templates.size(), "template") + "?");
    }

    private static void create(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new WrongFileException("Cannot write " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
