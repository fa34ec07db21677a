package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.read.JobFilter;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.repository.Shard;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose among the jobs of {@code nonet.yaml}. */
final class JobChoice extends CommandOptions {
    @Option(
            names = "--changed",
            paramLabel = "REF",
            description =
                    "Take only the jobs whose files, settings, or files that they read have changed since your branch left this Git revision, such as origin/main.")
    private @Nullable String revision;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Take only this part of the jobs, such as 2/4 on the second of four hosts.")
    private @Nullable String shard;

    @Option(
            names = "--render",
            description = "With --dry-run: run the render commands of nonet.yaml on this host. A trial always does.")
    private boolean renders;

    /** Refuses them, since the command line names files. */
    void requireNone() {
        Stream.of("--changed", "--shard", "--render")
                .filter(this::isGiven)
                .findFirst()
                .ifPresent(option -> {
                    throw wrong(option + ": expected without a file, since it is for the jobs of nonet.yaml");
                });
    }

    /**
     * The jobs to try.
     *
     * @param given the settings of the command line
     * @param names of jobs; none for all
     */
    Repository choose(
            JobsFile file,
            Settings given,
            TopologyChoice topology,
            Frontend frontend,
            List<String> names,
            boolean isDryRun) {
        Optional<Shard> part = Optional.ofNullable(shard).map(this::parseShard);
        return new JobFilter(names, Optional.ofNullable(revision), part, isDryRun, renders)
                .choose(context().host().in(file.folder()), frontend, file, topology, given);
    }

    private Shard parseShard(String text) {
        return Shard.parse(text)
                .orElseThrow(() -> wrong(
                        "--shard: expected the number of this host, counted from 1, and the number of all, such as 2/4, found '"
                                + text + "'"));
    }
}
