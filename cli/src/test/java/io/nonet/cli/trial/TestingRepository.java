package io.nonet.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingNonet;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.command.CliContext;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.jobs.internal.settings.Settings;
import io.nonet.pipeline.internal.cluster.TopologyChoice;
import io.nonet.pipeline.internal.cluster.TopologyKeys;
import io.nonet.pipeline.internal.read.ReadJob;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.trial.internal.git.Git;
import io.nonet.trial.internal.git.Git.Answer;
import io.nonet.trial.internal.git.OldFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A folder with a {@code nonet.yaml}, on a computer where Docker does not answer. */
final class TestingRepository {
    final TestingTerminal terminal = TestingTerminal.plain();
    final Map<String, String> environment = new HashMap<>();
    final Path folder;

    TestingRepository(Path folder) {
        try {
            this.folder = folder.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    CliContext context() {
        return new CliContext(terminal.terminal(), Clock.systemUTC(), folder, environment, () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
    }

    void write(String name, String text) {
        try {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a small job into each file. */
    void jobs(String... names) {
        Stream.of(names).forEach(name -> write(name, "job \"j\" {\n}\n"));
    }

    void git(String... arguments) {
        Answer answer = new Git(folder, Map.of("GIT_CONFIG_GLOBAL", "/dev/null"))
                .run(Stream.concat(
                                Stream.of("-c", "user.name=Test", "-c", "user.email=test@example.com"),
                                Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(answer.hasSucceeded()).as(answer.complaint()).isTrue();
    }

    void commit() {
        git("init", "--quiet");
        git("add", ".");
        git("commit", "--quiet", "--message=all");
    }

    private TryCommand parse(String... options) {
        TryCommand command = new TryCommand();
        command.toCommandLine(context()).parseArgs(options);
        return command;
    }

    Settings given(String... options) {
        return parse(options).job.settings();
    }

    /** The jobs that {@code nonet try} takes with these options. */
    Repository open(String... options) {
        TryCommand command = parse(options);
        Settings given = command.job.settings();
        TopologyChoice topology = new TopologyChoice(context().host(), given);
        return command.choice.choose(
                Repository.find(context().host(), topology).orElseThrow(),
                given.without(List.of(TopologyKeys.CONFIG)),
                topology,
                new TerminalFrontend(context(), false),
                List.of(),
                false);
    }

    List<JobEntry> chosen(String... options) {
        return open(options).jobs();
    }

    /** The first of them, read. */
    static ReadJob first(Repository jobs) {
        try (OldFiles git = new OldFiles()) {
            return jobs.read(jobs.jobs().get(0), git);
        }
    }

    List<String> chosenNames(String... options) {
        return chosen(options).stream().map(JobEntry::name).toList();
    }

    int run(String... arguments) {
        return TestingNonet.run(context(), arguments);
    }
}
