package io.nonet.cli.test;

import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.KeyOptions;
import io.nonet.cluster.Keep;
import io.nonet.jobs.internal.settings.InputKeys;
import io.nonet.jobs.internal.settings.Key;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.workload.JobSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The options of all commands that run scenarios: the cluster, the seed, and what a user's job needs besides its file. The JUnit extension
 * and the scenarios read them from system properties.
 */
final class ScenarioSettings extends KeyOptions {
    /** The only scenario with the option {@code --job}. */
    static final String OWN_JOB = "own-job";

    ScenarioSettings() {
        super(Stream.concat(Stream.of(ClusterChoice.CLUSTER, TrialKeys.SEED), InputKeys.ALL.stream())
                .toList());
    }

    /** The existing cluster; empty if new ones are launched. */
    Optional<String> cluster() {
        return ClusterChoice.running(settings());
    }

    /** @param options for each scenario, by its name, the other options that repeat it */
    void apply(Path workingDirectory, Optional<OwnJob> job, Map<String, List<String>> options, Keep keep) {
        String repeat = "./nonet scenario run {scenario} --seed {seed}"
                + cluster().map(name -> " --cluster " + name).orElse("");
        options.forEach((scenario, words) ->
                System.setProperty("nonet.repeat." + scenario, (repeat + " " + HumanText.commandLine(words)).strip()));
        System.setProperty("nonet.runs", workingDirectory.resolve("runs").toString());
        System.setProperty("nonet.keep", HumanText.word(keep));
        System.setProperty("nonet.repeat", repeat);
        // Testcontainers' Ryuk is not needed, since this command cleans up itself. Its image may not exist here.
        System.setProperty("nonet.ryuk", "false");
        RunProgress.logNoFailures();
        cluster().ifPresent(name -> System.setProperty("nonet.cluster", name));
        job.ifPresent(own -> {
            String property = "nonet.repeat." + OWN_JOB;
            System.setProperty(
                    property, System.getProperty(property, repeat) + " --job " + HumanText.commandLine(own.words()));
            System.getProperties().putAll(own.properties());
        });
        settings().number(TrialKeys.SEED).ifPresent(seed -> System.setProperty("nonet.seed", seed.toString()));
    }

    /**
     * The job in a file, with these options. Reads all files, to find errors before a cluster is launched; the scenario reads them again.
     *
     * @throws io.nonet.scenarios.workload.JobFileException if a file cannot be read
     */
    OwnJob read(Path job) {
        OwnJob own = of(job);
        JobSettings.read(own.properties());
        return own;
    }

    /** The job in a file, with these options. Reads no file. */
    OwnJob of(Path job) {
        String path = job.toAbsolutePath().toString();
        Properties properties = InputKeys.toProperties(settings());
        properties.setProperty("nonet.job", path);
        return new OwnJob(
                properties,
                Stream.concat(Stream.of(path), settings().words(InputKeys.ALL).stream())
                        .toList());
    }

    /** Checks that no option for a job is given, since there is no job file. */
    void requireNoJobOptions() {
        for (Key key : InputKeys.ALL) {
            if (settings().isOn(key)) {
                throw key.wrong("expected with --job FILE only");
            }
        }
    }

    /**
     * A user's job, for a scenario.
     *
     * @param properties the system properties that {@code JobSettings} reads
     * @param words the file and the options, to repeat the run. They are written to the run file, so an ellipsis replaces values that may
     *     be secret
     */
    record OwnJob(Properties properties, List<String> words) {}
}
