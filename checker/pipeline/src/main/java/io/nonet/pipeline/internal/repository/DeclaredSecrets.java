package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Setting.Given;
import io.nonet.cli.internal.settings.Setting.Source;
import io.nonet.jobs.internal.values.SecretValues;
import io.nonet.pipeline.internal.request.InputKeys;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.VaultNeeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The secrets of all jobs of a file. Each job hides them all, since its commands have the whole environment, and it can read any file. */
public final class DeclaredSecrets {
    private DeclaredSecrets() {}

    /** The texts to hide for the values from the environment and from files, and for the files of secrets, Nomad variables and keys. */
    public static List<String> of(JobsFile file, Map<String, String> environment) {
        SecretValues values = new SecretValues("");
        Stream.concat(Stream.of(file.defaults()), file.jobs().stream())
                .flatMap(job -> job.settings().all().stream())
                .distinct()
                .forEach(setting -> setting.values().forEach(given -> add(values, setting.key(), given, environment)));
        return values.texts();
    }

    private static void add(SecretValues values, Key key, Given given, Map<String, String> environment) {
        try {
            if (key.equals(InputKeys.SECRET_FILE)) {
                VaultNeeds.NONE
                        .withSecrets(Path.of(given.text()))
                        .secrets()
                        .values()
                        .forEach(secret -> values.addPasswords(secret.values()));
            } else if (key.equals(InputKeys.NOMAD_VARIABLE_FILE)) {
                JobNeeds.NONE
                        .withNomadVariables(Path.of(given.text()))
                        .nomadVariables()
                        .values()
                        .forEach(items -> values.addValues(items.values()));
            } else if (key.equals(InputKeys.KEY_FILE)) {
                values.addValues(JobNeeds.NONE
                        .withConsulKeys(Path.of(given.text()))
                        .consulKeys()
                        .values());
            } else if (key.isSecret()) {
                values.addPasswords(JobEntry.value(given, environment).stream().toList());
            } else if (given.source() != Source.TEXT) {
                values.addValues(JobEntry.value(given, environment).stream().toList());
            }
        } catch (WrongFileException | JobFileException expected) {
            // Its own job says that the file cannot be read.
        }
    }
}
