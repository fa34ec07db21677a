package io.nonet.cli.internal.trial;

import io.nonet.cli.TestingNonet;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.testing.TestingRepository;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** A repository in which a test runs the command line. */
final class TestingCliRepository extends TestingRepository {
    final TestingTerminal terminal = TestingTerminal.plain();

    TestingCliRepository(Path folder) {
        super(folder);
    }

    CliContext context() {
        return new CliContext(terminal.terminal(), Clock.systemUTC(), folder, environment, () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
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

    List<String> chosenNames(String... options) {
        return open(options).jobs().stream().map(JobEntry::name).toList();
    }

    int run(String... arguments) {
        return TestingNonet.run(context(), arguments);
    }
}
