package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.settings.InputKeys;
import io.nonet.jobs.internal.settings.Key;
import io.nonet.jobs.internal.settings.Settings;
import io.nonet.scenarios.workload.JobNeeds.Dispatch;
import io.nonet.scenarios.workload.JobNeeds.Registry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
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
 * <tr><td>{@code .artifact.NAME}</td><td>a file in place of an artifact</td></tr>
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

    private final Settings settings;

    private JobSettings(Settings settings) {
        this.settings = settings;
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
                .map(file -> apply(properties, JobFile.read(Path.of(file))));
    }

    /** Gives a job file the settings in these properties. */
    public static JobFile apply(Properties properties, JobFile file) {
        return apply(InputKeys.fromProperties(properties), file);
    }

    /** The same for the command line, whose type of settings is not part of the API. */
    public static JobFile apply(Settings settings, JobFile file) {
        return new JobSettings(settings).read(file);
    }

    private JobFile read(JobFile file) {
        JobFile result = file;
        for (Path more : paths(InputKeys.VAR_FILE)) {
            result = result.withVariableFile(more);
        }
        for (Map.Entry<String, String> variable : settings.named(InputKeys.VAR).entrySet()) {
            result = result.withVariable(variable.getKey(), variable.getValue());
        }
        JobNeeds needs = needs();
        // Stand-ins need no build.
        Map<String, String> artifacts = needs.standIns() ? Map.of() : settings.named(InputKeys.ARTIFACT);
        for (Map.Entry<String, String> artifact : artifacts.entrySet()) {
            result = result.withArtifact(artifact.getKey(), settings.path(InputKeys.ARTIFACT, artifact.getValue()));
        }
        return result.withNeeds(needs);
    }

    private JobNeeds needs() {
        JobNeeds needs = JobNeeds.NONE.withVault(vault()).withMesh(mesh());
        for (Path file : paths(InputKeys.KEY_FILE)) {
            needs = needs.withConsulKeys(file);
        }
        needs = needs.withConsulKeys(settings.named(InputKeys.KEY));
        for (Path file : paths(InputKeys.NOMAD_VARIABLE_FILE)) {
            needs = needs.withNomadVariables(file);
        }
        needs = needs.withNomadVariables(ValuesFile.byPath(settings.named(InputKeys.NOMAD_VARIABLE)));
        for (Map.Entry<String, String> volume : settings.named(InputKeys.VOLUME).entrySet()) {
            Path folder = settings.path(InputKeys.VOLUME, volume.getValue());
            needs = needs.withHostVolume(
                    volume.getKey(), folder.equals(JobNeeds.EMPTY) ? folder : folder.toAbsolutePath());
        }
        for (Map.Entry<String, String> volume :
                settings.named(InputKeys.VOLUME_ON).entrySet()) {
            needs = needs.withSharing(volume.getKey(), sharing(volume.getValue()));
        }
        needs = settings.text(InputKeys.STAND_INS).filter(Boolean::parseBoolean).isPresent()
                ? needs.withStandIns()
                : needs;
        Optional<Path> login = settings.path(InputKeys.REGISTRY_LOGIN).map(Path::toAbsolutePath);
        // A wrong file is refused before a cluster is launched.
        login.ifPresent(DockerLogin::read);
        return needs.withRegistry(
                        new Registry(settings.text(InputKeys.REGISTRY_MIRROR), login, settings.text(InputKeys.PROXY)))
                .withDispatch(new Dispatch(
                        settings.named(InputKeys.META),
                        settings.path(InputKeys.PAYLOAD).map(Path::toAbsolutePath)));
    }

    private VaultNeeds vault() {
        VaultNeeds needs = VaultNeeds.NONE;
        for (Path file : paths(InputKeys.SECRET_FILE)) {
            needs = needs.withSecrets(file);
        }
        // What stands in place of a name may be a value whose name was forgotten.
        needs = needs.withSecrets(ValuesFile.byPath(
                settings.named(InputKeys.SECRET),
                name -> InputKeys.SECRET.option() + ": expected ENGINE/PATH/KEY=VALUE, such as kv/shop/db/password=…"));
        for (Map.Entry<String, String> policy :
                settings.named(InputKeys.VAULT_POLICY).entrySet()) {
            needs = needs.withPolicy(
                    policy.getKey(), ValuesFile.text(settings.path(InputKeys.VAULT_POLICY, policy.getValue())));
        }
        return settings.path(InputKeys.VAULT_SETUP)
                .map(Path::toAbsolutePath)
                .map(ValuesFile::text)
                .map(needs::withSetUp)
                .orElse(needs);
    }

    private MeshNeeds mesh() {
        MeshNeeds needs = MeshNeeds.NONE;
        for (Path file : paths(InputKeys.CONFIG_ENTRY)) {
            needs = needs.withEntry(file);
        }
        for (String intention : settings.texts(InputKeys.INTENTION)) {
            needs = needs.withIntention(intention);
        }
        return needs;
    }

    private List<Path> paths(Key key) {
        return settings.paths(key).stream().map(Path::toAbsolutePath).toList();
    }

    private static JobNeeds.Sharing sharing(String word) {
        return Stream.of(JobNeeds.Sharing.values())
                .filter(kind -> kind.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new JobFileException("--volume-on: expected each, one or shared, found " + word));
    }
}
