package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.image.internal.Program;
import io.nonet.topology.internal.VaultServer;
import java.nio.file.Path;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectImageResponse;

/** The image that has only Vault's program. */
record VaultImage(String version) {
    private static final String PREFIX = ImageRecipe.VAULTS + ":";

    ImageRecipe recipe() {
        return ImageRecipe.vault(new Program("vault", version));
    }

    /** @throws EnvironmentUnusableException if the engine does not have it */
    String id(DockerClient docker) {
        return MachineImage.inspect(docker, PREFIX + version)
                .map(InspectImageResponse::getId)
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "The engine has no image " + PREFIX + version + ".", MachineImage.howToMake(recipe())));
    }

    void copyInto(DockerClient docker, String container) {
        MachineImage.copyFolder(docker, PREFIX + version, "/opt/vault", container, "/opt");
    }

    void copyProgram(DockerClient docker, Path target) {
        MachineImage.copyFile(docker, id(docker), PREFIX + version, VaultServer.PROGRAM, target);
    }
}
