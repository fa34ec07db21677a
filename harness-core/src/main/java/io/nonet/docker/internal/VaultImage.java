package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.internal.VaultServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The image that has only Vault's program. The script {@code images/build} builds it once a cluster needs it. */
record VaultImage(String version) {
    private static final String PREFIX = "nonet/vault:";

    /** Builds it with the user's own program. */
    static VaultImage of(Path program, Map<String, String> dockerVariables, Consumer<String> progress) {
        String path = program.toAbsolutePath().toString();
        MachineImage.runBuildScript(dockerVariables, List.of("--vault", path), progress);
        List<String> name =
                MachineImage.runBuildScript(dockerVariables, List.of("--vault", path, "--check"), line -> {});
        return new VaultImage(String.join("", name).replace(PREFIX, ""));
    }

    void build(Map<String, String> dockerVariables, Consumer<String> progress) {
        MachineImage.runBuildScript(dockerVariables, List.of("--vault", version), progress);
    }

    /** @throws EnvironmentUnusableException if the engine does not have it */
    String id(DockerClient docker) {
        try {
            return requireNonNull(
                    docker.inspectImageCmd(PREFIX + version).exec().getId());
        } catch (NotFoundException e) {
            throw new EnvironmentUnusableException(
                    "The engine has no image " + PREFIX + version + ".",
                    "Run images/build --vault " + version + ".",
                    e);
        }
    }

    void copyInto(DockerClient docker, String container) {
        MachineImage.copyFolder(docker, PREFIX + version, "/opt/vault", container, "/opt");
    }

    void copyProgram(DockerClient docker, Path target) {
        MachineImage.copyFile(docker, id(docker), PREFIX + version, VaultServer.PROGRAM, target);
    }
}
