package io.nonet.docker.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Versions;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A container of the machine image without a network, in which no agent runs. It is for the agents' commands, such as the one that parses a
 * job file.
 */
public final class LoneMachine implements AutoCloseable {
    private final TemporaryContainer container;
    private final Machine machine;

    private LoneMachine(TemporaryContainer container, Machine machine) {
        this.container = container;
        this.machine = machine;
    }

    static LoneMachine start(DockerClient docker, Versions versions) {
        NodeSpec node = new NodeSpec("lone", Role.NOMAD_SERVER);
        // The image names certificates that only the nodes of a cluster have.
        String environment = NodeFiles.versionVariable(Agent.NOMAD) + "=" + versions.nomad()
                + "\nunset NOMAD_ADDR NOMAD_CACERT NOMAD_CLIENT_CERT NOMAD_CLIENT_KEY\n"
                // A quarter of the time of so short a command would go into collecting garbage.
                + "export GOGC=800\n";
        TemporaryContainer container = TemporaryContainer.create(
                docker,
                MachineImage.id(docker, versions),
                settings -> CommandChannel.serve(
                        settings, HostConfig.newHostConfig().withCapAdd(Capability.SYS_PTRACE)));
        try {
            Machine machine = new ChannelMachine(
                    new DockerMachine(
                            docker, container.id(), node, "127.0.0.1", new AtomicReference<>(Map.of()), HostPorts.NONE),
                    CommandChannel.open(docker, container.id()));
            machine.write(List.of(new MachineFile(NodeFiles.ENVIRONMENT, environment, NodeFiles.PUBLIC)));
            return new LoneMachine(container, machine);
        } catch (DockerException | MachineException | IOException e) {
            container.close();
            throw new EnvironmentUnusableException(
                    "The engine cannot start a container: "
                            + String.valueOf(e.getMessage()).strip(),
                    "Check the engine's log; nonet doctor checks all requirements.",
                    e);
        }
    }

    public Machine machine() {
        return machine;
    }

    @Override
    public void close() {
        container.close();
    }
}
