package io.nonet.docker.internal;

import io.nonet.cluster.ExecResult;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;

/** A short-lived container that only runs this process's commands and connections, and ends with it. */
record CommandContainer(TemporaryContainer container, ContainerLink link) implements AutoCloseable {
    /** @param name for messages */
    static CommandContainer start(Engine engine, String name, String image, HostConfig host) throws IOException {
        TemporaryContainer container =
                TemporaryContainer.create(engine.docker, image, settings -> AttachTransport.prepare(settings, host));
        ContainerLink link = new ContainerLink(engine.connection, name, new AttachTransport(engine, container.id()));
        try {
            var _ = link.connect();
            return new CommandContainer(container, link);
        } catch (RuntimeException | IOException e) {
            container.close();
            throw e;
        }
    }

    ExecResult exec(Duration limit, List<String> command) {
        return link.exec(limit, command, InputStream.nullInputStream());
    }

    @Override
    public void close() {
        container.close();
        link.drop();
    }
}
