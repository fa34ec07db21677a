package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machine;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Versions;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;

/**
 * A container of the machine image without a network, in which no agent runs. It is for the agents' commands, such as the one that parses a
 * job file.
 */
public final class LoneMachine implements AutoCloseable {
    private static final NodeSpec NODE = new NodeSpec("lone", Role.NOMAD_SERVER);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final CommandContainer container;
    private final Machine machine = new CommandsOnly();

    private LoneMachine(CommandContainer container) {
        this.container = container;
    }

    static LoneMachine start(Engine engine, Versions versions) {
        // The image names certificates that only the nodes of a cluster have.
        String environment = NodeFiles.versionVariable(Agent.NOMAD) + "=" + versions.nomad()
                + "\nunset NOMAD_ADDR NOMAD_CACERT NOMAD_CLIENT_CERT NOMAD_CLIENT_KEY\n"
                // A quarter of the time of so short a command would go into collecting garbage.
                + "export GOGC=800\n";
        HostConfig host = Unconfined.forSignals().withNetworkMode("none").withCapAdd(Capability.SYS_PTRACE);
        try {
            LoneMachine lone = new LoneMachine(
                    CommandContainer.start(engine, NODE.name(), MachineImage.id(engine.docker, versions), host));
            try {
                lone.machine.write(List.of(new MachineFile(NodeFiles.ENVIRONMENT, environment, NodeFiles.PUBLIC)));
                return lone;
            } catch (RuntimeException e) {
                lone.close();
                throw e;
            }
        } catch (DockerException | MachineException | IOException e) {
            throw new EnvironmentUnusableException(
                    "The engine cannot start a container: "
                            + String.valueOf(e.getMessage()).strip(),
                    "Check the engine's log, and its free disk space.",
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

    private final class CommandsOnly implements Machine {
        @Override
        public NodeSpec node() {
            return NODE;
        }

        @Override
        public String address() {
            return "127.0.0.1";
        }

        @Override
        public URI consul() {
            throw new MachineException(NODE.name(), "runs no agent");
        }

        @Override
        public Optional<URI> nomad() {
            return Optional.empty();
        }

        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            return container.exec(limit, command);
        }

        @Override
        public void write(List<MachineFile> files) {
            try (InputStream archive = FileArchive.of(files)) {
                unpack(archive, "/");
            } catch (IOException e) {
                throw new MachineException(NODE.name(), "cannot write files: " + e.getMessage(), e);
            }
        }

        @Override
        public void unpack(InputStream archive, String folder) {
            ExecResult result = container
                    .link()
                    .exec(LIMIT, List.of("sh", "-c", "mkdir -p \"$0\" && exec tar -xpC \"$0\"", folder), archive);
            if (!result.succeeded()) {
                throw new MachineException(
                        NODE.name(), "cannot unpack files in " + folder + ": tar " + result.ending());
            }
        }

        @Override
        public String log(Service service, int lines) {
            return "";
        }

        @Override
        public boolean isUp() {
            return container.link().current().isPresent();
        }

        @Override
        public void powerOff() {
            close();
        }

        @Override
        public void powerOn() {
            throw new MachineException(NODE.name(), "cannot be powered on again");
        }

        @Override
        public HostSpeed hostSpeed() {
            return ContainerLink.hostSpeed();
        }
    }
}
