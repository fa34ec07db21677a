package io.nonet.cli.test;

import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.test.ScenarioSettings.OwnJob;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for what a user's job needs in Vault, and in Consul's service mesh. */
final class VaultAndMeshOptions extends CommandOptions {
    /** The script {@code nonet} moves each value from the command line into such a variable, where other users do not see it. */
    private static final Pattern MOVED = Pattern.compile("NONET_SECRET_\\d+");

    // Not a map, whose errors would quote the value.
    @Option(
            names = "--secret",
            paramLabel = "PATH/KEY=VALUE",
            description = "A value of a secret in Vault, such as kv/shop/db/password=…. Repeatable.")
    private List<String> secrets = new ArrayList<>();

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "A file with such lines, or a JSON object with the keys and values of each path. Repeatable.")
    private List<Path> secretFiles = new ArrayList<>();

    @Option(
            names = "--vault-policy",
            paramLabel = "NAME=FILE",
            description =
                    "The text of a Vault policy that the job names. Repeatable. Default: it may read what the job's templates read.")
    private Map<String, Path> policies = new LinkedHashMap<>();

    @Option(
            names = "--vault-setup",
            paramLabel = "SCRIPT",
            description =
                    "A Bash script with vault commands, for engines such as pki and database. It runs first, on Vault's node.")
    private @Nullable Path setUp;

    @Option(
            names = "--intention",
            paramLabel = "SOURCE:DESTINATION",
            description =
                    "Allow calls in the mesh, such as web:api; web:api=deny denies them, and * stands for all. Repeatable. Default: all are allowed, and with --acl none.")
    private List<String> intentions = new ArrayList<>();

    @Option(
            names = "--config-entry",
            paramLabel = "FILE",
            description = "A configuration entry, as for consul config write. Repeatable.")
    private List<Path> entries = new ArrayList<>();

    void addTo(OwnJob job) {
        job.addFiles("secret-file", secretFiles);
        job.addValues("secret", secrets());
        policies.forEach((name, file) -> job.add(
                "vault-policy", "." + name, file.toAbsolutePath().toString(), name + "=" + file.toAbsolutePath()));
        Optional.ofNullable(setUp)
                .map(file -> file.toAbsolutePath().toString())
                .ifPresent(file -> job.add("vault-setup", "", file, file));
        job.addFiles("config-entry", entries);
        job.addWords("intention", intentions);
    }

    private Map<String, String> secrets() {
        Map<String, String> values = new HashMap<>();
        for (String given : secrets) {
            String[] parts =
                    (MOVED.matcher(given).matches() ? environment().getOrDefault(given, "") : given).split("=", 2);
            if (parts.length < 2 || !parts[0].contains("/")) {
                throw wrong("--secret: expected ENGINE/PATH/KEY=VALUE, such as kv/shop/db/password=…");
            }
            values.put(parts[0], parts[1]);
        }
        return values;
    }
}
