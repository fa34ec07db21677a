package io.nonet.docker.internal;

import static java.util.Objects.requireNonNullElse;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machine;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A {@link Machine} in a container that gets its commands and files through a {@link CommandChannel}, which is faster than Docker's own
 * {@code exec}.
 */
record ChannelMachine(Machine plain, CommandChannel channel) implements Machine {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Override
    public ExecResult exec(Duration limit, List<String> command) {
        return exec(limit, command, new byte[0]);
    }

    private ExecResult exec(Duration limit, List<String> command, byte[] input) {
        String quoted = "'" + String.join(" ", command) + "'";
        try {
            Future<ExecResult> result = channel.start(command, input);
            try {
                return result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                // A command that does nothing shows whether the host is slow.
                plain.exec(LIMIT, List.of("true"));
                return result.get(hostSpeed().stretch(limit).minus(limit).toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (TimeoutException e) {
            throw new MachineException(
                    node().name(), quoted + " did not end within " + hostSpeed().words(limit), e);
        } catch (IOException | ExecutionException e) {
            throw new MachineException(
                    node().name(),
                    "cannot run " + quoted + ": "
                            + requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MachineException(node().name(), "interrupted while it ran " + quoted, e);
        }
    }

    @Override
    public void write(List<MachineFile> files) {
        try (InputStream archive = FileArchive.of(files)) {
            unpack(archive, "/");
        } catch (IOException e) {
            throw new MachineException(node().name(), "cannot write files: " + e.getMessage(), e);
        }
    }

    @Override
    public void unpack(InputStream archive, String folder) {
        String problem = "cannot unpack files in " + folder + ": ";
        try {
            ExecResult result = exec(
                    LIMIT,
                    List.of("sh", "-c", "mkdir -p \"$0\" && exec tar -xpC \"$0\"", folder),
                    archive.readAllBytes());
            if (!result.succeeded()) {
                throw new MachineException(node().name(), problem + "tar " + result.ending());
            }
        } catch (IOException e) {
            throw new MachineException(node().name(), problem + e.getMessage(), e);
        }
    }

    @Override
    public NodeSpec node() {
        return plain.node();
    }

    @Override
    public String address() {
        return plain.address();
    }

    @Override
    public URI consul() {
        return plain.consul();
    }

    @Override
    public Optional<URI> nomad() {
        return plain.nomad();
    }

    @Override
    public void install(Agent agent, String version) {
        plain.install(agent, version);
    }

    @Override
    public String log(Service service, int lines) {
        return plain.log(service, lines);
    }

    @Override
    public boolean isUp() {
        return plain.isUp();
    }

    @Override
    public void powerOff() {
        plain.powerOff();
    }

    @Override
    public Optional<String> cutPower(List<String> lastLook) {
        return plain.cutPower(lastLook);
    }

    @Override
    public void powerOn() {
        plain.powerOn();
    }

    @Override
    public HostSpeed hostSpeed() {
        return plain.hostSpeed();
    }
}
