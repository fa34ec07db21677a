package io.nonet.scenarios.workload;

import io.nonet.scenarios.workload.JobNeeds.Dispatch;
import io.nonet.scenarios.workload.JobNeeds.Registry;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the user's job from system properties, which {@code nonet} sets from its options.
 *
 * <table>
 * <caption>Properties, each with the prefix {@code nonet.job}</caption>
 * <tr><td>(only the prefix)</td><td>the job file</td></tr>
 * <tr><td>{@code .var.NAME}, {@code .var-file.NUMBER}</td><td>the job file's variables, and files with variables</td></tr>
 * <tr><td>{@code .key.PATH}, {@code .key-file.NUMBER}</td><td>Consul keys, and files with keys</td></tr>
 * <tr><td>{@code .nomad-variable.PATH/ITEM}, {@code .nomad-variable-file.NUMBER}</td><td>Nomad variables, and files with variables</td></tr>
 * <tr><td>{@code .volume.NAME}</td><td>the folder of a host volume; empty for an empty volume</td></tr>
 * <tr><td>{@code .volume-on.NAME}</td><td>{@code each}, {@code one} or {@code shared}</td></tr>
 *   <tr><td>{@code .stand-ins}</td><td>{@code true} for stand-ins in place of the tasks</td></tr>
 *   <tr><td>{@code .registry-mirror}, {@code .registry-login}, {@code .proxy}</td><td>how clients get images</td></tr>
 * <tr><td>{@code .meta.NAME}, {@code .payload}</td><td>meta and payload for a parameterized job</td></tr>
 * <tr><td>{@code .secret.PATH/KEY}, {@code .secret-file.NUMBER}</td><td>secrets in Vault, and files with secrets</td></tr>
 * <tr><td>{@code .vault-policy.NAME}, {@code .vault-setup}</td><td>the file of a policy, and a script that sets Vault up</td></tr>
 * <tr><td>{@code .intention.NUMBER}, {@code .config-entry.NUMBER}</td><td>intentions, and files with configuration entries</td></tr>
 * </table>
 *
 * {@code NUMBER} has two digits.
 */
public final class JobSettings {
    private static final String JOB = "nonet.job";

    private final Properties properties;

    private JobSettings(Properties properties) {
        this.properties = properties;
    }

    /**
     * Reads the job file and its settings from the system properties; empty if they name no job file.
     *
     * @throws JobFileException if a file cannot be read
     */
    public static Optional<JobFile> read() {
        return read(System.getProperties());
    }

    /** Reads the job file and its settings from these properties; empty if they name no job file. */
    public static Optional<JobFile> read(Properties properties) {
        return Optional.ofNullable(properties.getProperty(JOB))
                .map(file -> new JobSettings(properties).read(JobFile.read(Path.of(file))));
    }

    /** Gives a job file the settings in these properties. */
    public static JobFile apply(Properties properties, JobFile file) {
        return new JobSettings(properties).read(file);
    }

    private JobFile read(JobFile file) {
        JobFile result = file;
        for (String more : propertiesBelow("var-file").values()) {
            result = result.withVariableFile(Path.of(more));
        }
        for (Map.Entry<String, String> variable : propertiesBelow("var").entrySet()) {
            result = result.withVariable(variable.getKey(), variable.getValue());
        }
        return result.withNeeds(needs());
    }

    private JobNeeds needs() {
        JobNeeds needs = JobNeeds.NONE.withVault(vault()).withMesh(mesh());
        for (String file : propertiesBelow("key-file").values()) {
            needs = needs.withConsulKeys(Path.of(file));
        }
        needs = needs.withConsulKeys(propertiesBelow("key"));
        for (String file : propertiesBelow("nomad-variable-file").values()) {
            needs = needs.withNomadVariables(Path.of(file));
        }
        needs = needs.withNomadVariables(ValuesFile.byPath(propertiesBelow("nomad-variable")));
        for (Map.Entry<String, String> volume : propertiesBelow("volume").entrySet()) {
            needs = needs.withHostVolume(volume.getKey(), Path.of(volume.getValue()));
        }
        for (Map.Entry<String, String> volume : propertiesBelow("volume-on").entrySet()) {
            needs = needs.withSharing(volume.getKey(), sharing(volume.getValue()));
        }
        needs = property("stand-ins").filter(Boolean::parseBoolean).isPresent() ? needs.withStandIns() : needs;
        Optional<Path> login = property("registry-login").map(Path::of);
        // A wrong file is refused before a cluster is launched.
        login.ifPresent(DockerLogin::read);
        return needs.withRegistry(new Registry(property("registry-mirror"), login, property("proxy")))
                .withDispatch(new Dispatch(
                        propertiesBelow("meta"), property("payload").map(Path::of)));
    }

    private VaultNeeds vault() {
        VaultNeeds needs = VaultNeeds.NONE;
        for (String file : propertiesBelow("secret-file").values()) {
            needs = needs.withSecrets(Path.of(file));
        }
        needs = needs.withSecrets(ValuesFile.byPath(
                propertiesBelow("secret"),
                name -> "Secret " + name + ": expected ENGINE/PATH/KEY, such as kv/shop/db/password"));
        for (Map.Entry<String, String> policy : propertiesBelow("vault-policy").entrySet()) {
            needs = needs.withPolicy(policy.getKey(), ValuesFile.text(Path.of(policy.getValue())));
        }
        return property("vault-setup")
                .map(Path::of)
                .map(ValuesFile::text)
                .map(needs::withSetUp)
                .orElse(needs);
    }

    private MeshNeeds mesh() {
        MeshNeeds needs = MeshNeeds.NONE;
        for (String file : propertiesBelow("config-entry").values()) {
            needs = needs.withEntry(Path.of(file));
        }
        for (String intention : propertiesBelow("intention").values()) {
            needs = needs.withIntention(intention);
        }
        return needs;
    }

    private static JobNeeds.Sharing sharing(String word) {
        return Stream.of(JobNeeds.Sharing.values())
                .filter(kind -> kind.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new JobFileException("--volume-on: expected each, one or shared, found " + word));
    }

    private Optional<String> property(String name) {
        return Optional.ofNullable(properties.getProperty(JOB + "." + name));
    }

    /** Properties {@code nonet.job.<name>.*} by the rest of their names, sorted. */
    private Map<String, String> propertiesBelow(String name) {
        String prefix = JOB + "." + name + ".";
        return properties.stringPropertyNames().stream()
                .filter(found -> found.startsWith(prefix))
                .collect(Collectors.toMap(
                        found -> found.substring(prefix.length()), properties::getProperty, (a, b) -> b, TreeMap::new));
    }
}
