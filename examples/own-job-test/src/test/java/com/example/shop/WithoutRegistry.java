package com.example.shop;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import java.util.Arrays;
import org.testcontainers.core.CreateContainerCmdModifier;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/** Only for the profile {@code without-registry}: runs Nonet's own image of PostgreSQL, and publishes its port on 127.0.0.1 alone. */
public final class WithoutRegistry extends ImageNameSubstitutor implements CreateContainerCmdModifier {
    @Override
    public DockerImageName apply(DockerImageName image) {
        return image.getRepository().equals("postgres") ? DockerImageName.parse("nonet/test-postgres:1") : image;
    }

    @Override
    protected String getDescription() {
        return "PostgreSQL from Debian's packages";
    }

    @Override
    public CreateContainerCmd modify(CreateContainerCmd container) {
        container
                .getHostConfig()
                .withPortBindings(Arrays.stream(container.getExposedPorts())
                        .map(port -> new PortBinding(Ports.Binding.bindIp("127.0.0.1"), port))
                        .toList());
        return container;
    }
}
