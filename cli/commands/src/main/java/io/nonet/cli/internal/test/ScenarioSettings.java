package io.nonet.cli.internal.test;

import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.KeyOptions;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cluster.Keep;
import io.nonet.support.internal.ShellWord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options of all commands that run scenarios. The JUnit extension reads them from system properties. */
final class ScenarioSettings extends KeyOptions {
    ScenarioSettings() {
        super(List.of(RunKeys.CLUSTER, RunKeys.SEED));
    }

    /** The existing cluster; empty if new ones are launched. */
    Optional<String> cluster() {
        return RunKeys.running(settings());
    }

    /** @param options for each scenario, by its name, the other options that repeat it */
    void apply(Path workingDirectory, Map<String, List<String>> options, Keep keep) {
        String repeat = "./nonet scenario run {scenario} --seed {seed}"
                + cluster().map(name -> " --cluster " + name).orElse("");
        options.forEach((scenario, words) ->
                System.setProperty("nonet.repeat." + scenario, (repeat + " " + ShellWord.line(words)).strip()));
        System.setProperty("nonet.runs", workingDirectory.resolve("runs").toString());
        System.setProperty("nonet.keep", HumanText.word(keep));
        System.setProperty("nonet.repeat", repeat);
        // Testcontainers' Ryuk is not needed, since this command cleans up itself. Its image may not exist here.
        System.setProperty("nonet.ryuk", "false");
        RunProgress.logNoFailures();
        cluster().ifPresent(name -> System.setProperty("nonet.cluster", name));
        settings().number(RunKeys.SEED).ifPresent(seed -> System.setProperty("nonet.seed", seed.toString()));
    }
}
