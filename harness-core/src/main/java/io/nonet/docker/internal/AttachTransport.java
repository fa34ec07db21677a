package io.nonet.docker.internal;

import io.nonet.stream.internal.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import nonet.internal.com.github.dockerjava.api.model.LogConfig;

/** Starts a container whose first process is {@code streams.pl}. The engine removes it when its stream ends, also if this process is killed. */
record AttachTransport(Engine engine, String container) implements Transport {
    /** @param host the container's other settings */
    static void prepare(CreateContainerCmd container, HostConfig host) {
        container
                .withEntrypoint(ExecTransport.command(ExecTransport.MORE_FILES, List.of("once")))
                .withCmd()
                .withStdinOpen(true)
                .withStdInOnce(true)
                .withAttachStdin(true)
                .withHostConfig(host.withAutoRemove(true)
                        // Its output is the traffic, and may have secrets.
                        .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE)));
    }

    @Override
    public Session open(List<String> arguments, Duration limit) throws IOException {
        return EngineSocket.attach(
                engine.connection.host,
                engine.connection.tls,
                "/containers/" + container + "/attach?stream=1&stdin=1&stdout=1&stderr=1",
                "",
                () -> engine.docker.startContainerCmd(container).exec(),
                limit);
    }

    @Override
    public String toString() {
        return "container " + container;
    }
}
