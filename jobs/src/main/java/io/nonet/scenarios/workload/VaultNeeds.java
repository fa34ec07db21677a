package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.input.Maps;
import io.nonet.jobs.internal.input.ValuesFile;
import io.nonet.jobs.internal.vault.Engines;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a job needs in Vault. Nonet adds the engines of type key-value that its templates read, and the policies that it names.
 *
 * @param secrets values by the path of a secret and their key
 * @param policies texts by name, in place of those that Nonet would make
 * @param setUp a script that runs first, on Vault's node, where the command {@code vault} has the root token
 */
public record VaultNeeds(
        Map<String, Map<String, String>> secrets, Map<String, String> policies, Optional<String> setUp) {
    public static final VaultNeeds NONE = new VaultNeeds(Map.of(), Map.of(), Optional.empty());

    /** @throws JobFileException if a path or the name of a policy is wrong */
    public VaultNeeds {
        secrets = Map.copyOf(secrets);
        policies = Map.copyOf(policies);
        for (String path : secrets.keySet()) {
            if (!Engines.isPath(path)) {
                throw new JobFileException(
                        "Secret " + path + ": expected ENGINE/PATH before the key, as in kv/shop/db/password");
            }
        }
        for (String name : policies.keySet()) {
            if (!Engines.isPath("policies/" + name)) {
                throw new JobFileException("--vault-policy: expected the name of a policy, found '" + name + "'");
            }
        }
    }

    /**
     * Adds a value to a secret.
     *
     * @param path as for {@code vault kv put}, such as {@code kv/shop/db}
     */
    public VaultNeeds withSecret(String path, String key, String value) {
        return withSecrets(Map.of(path, Map.of(key, value)));
    }

    /**
     * Adds secrets from a file: lines {@code PATH/KEY=VALUE}, or a JSON object with an object of values for each path.
     *
     * @throws JobFileException if the file has another format
     */
    public VaultNeeds withSecrets(Path file) {
        return withSecrets(new ValuesFile(JobFileException::new).secrets(file));
    }

    public VaultNeeds withSecrets(Map<String, Map<String, String>> more) {
        Map<String, Map<String, String>> all = new HashMap<>(secrets);
        more.forEach((path, values) -> all.merge(path.replaceFirst("^/", ""), values, Maps::merged));
        return new VaultNeeds(all, policies, setUp);
    }

    public VaultNeeds withPolicy(String name, String rules) {
        return new VaultNeeds(secrets, Maps.merged(policies, Map.of(name.toLowerCase(Locale.ROOT), rules)), setUp);
    }

    /** Sets the script. Bash runs it, and ends it at the first command that fails. */
    public VaultNeeds withSetUp(String script) {
        return new VaultNeeds(secrets, policies, Optional.of(script.replace("\r\n", "\n")));
    }

    /** Names only. */
    @Override
    public String toString() {
        return "VaultNeeds[secrets=" + secrets.keySet() + ", policies=" + policies.keySet() + "]";
    }
}
