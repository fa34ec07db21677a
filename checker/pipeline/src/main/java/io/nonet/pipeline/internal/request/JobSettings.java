package io.nonet.pipeline.internal.request;

import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.jobs.internal.input.ValuesFile;
import io.nonet.jobs.internal.parse.DockerLogin;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.JobNeeds.Dispatch;
import io.nonet.scenarios.workload.JobNeeds.Registry;
import io.nonet.scenarios.workload.MeshNeeds;
import io.nonet.scenarios.workload.VaultNeeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a job file what the options, or the keys of {@code nonet.yaml}, say about it. For Nonet's own modules only. */
public final class JobSettings {
    private final Settings settings;

    private JobSettings(Settings settings) {
        this.settings = settings;
    }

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
        needs = needs.withNomadVariables(
                new ValuesFile(JobFileException::new).byPath(settings.named(InputKeys.NOMAD_VARIABLE)));
        for (Map.Entry<String, String> volume : settings.named(InputKeys.VOLUME).entrySet()) {
            Path folder = settings.path(InputKeys.VOLUME, volume.getValue());
            needs = needs.withHostVolume(
                    volume.getKey(), folder.equals(JobNeeds.EMPTY) ? folder : folder.toAbsolutePath());
        }
        for (Map.Entry<String, String> volume :
                settings.named(InputKeys.VOLUME_ON).entrySet()) {
            needs = needs.withSharing(volume.getKey(), sharing(volume.getValue()));
        }
        needs = settings.text(TopologyKeys.STAND_INS)
                        .filter(Boolean::parseBoolean)
                        .isPresent()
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
        needs = needs.withSecrets(new ValuesFile(JobFileException::new)
                .byPath(
                        settings.named(InputKeys.SECRET),
                        name -> InputKeys.SECRET.option()
                                + ": expected ENGINE/PATH/KEY=VALUE, such as kv/shop/db/password=…"));
        for (Map.Entry<String, String> policy :
                settings.named(InputKeys.VAULT_POLICY).entrySet()) {
            Path file = settings.path(InputKeys.VAULT_POLICY, policy.getValue());
            needs = needs.withPolicy(
                    policy.getKey(),
                    new ValuesFile(JobFileException::new)
                            .requireNoMark(
                                    file.toString(), new ValuesFile(JobFileException::new).asSaved(file), "Vault"));
        }
        return settings.path(InputKeys.VAULT_SETUP)
                .map(Path::toAbsolutePath)
                .map(new ValuesFile(JobFileException::new)::text)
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
