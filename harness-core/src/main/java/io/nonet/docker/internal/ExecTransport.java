package io.nonet.docker.internal;

import io.nonet.stream.internal.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Starts {@code streams.pl} in a container that runs.
 *
 * @param before a shell's commands that come first; the script is not started if they exit
 */
record ExecTransport(Engine engine, String container, String before, Duration pingInterval) implements Transport {
    /** Containers often start with a limit of 1024 open files, and each connection needs one. */
    static final String MORE_FILES = "ulimit -n 65536 2>/dev/null || ulimit -n $(ulimit -Hn)";

    /** @throws nonet.internal.com.github.dockerjava.api.exception.DockerException if the container is gone, or does not run */
    @Override
    public Session open(List<String> arguments, Duration limit) throws IOException {
        String exec = engine.docker
                .execCreateCmd(container)
                .withCmd(command(before, arguments).toArray(String[]::new))
                .withAttachStdin(true)
                .withAttachStdout(true)
                .withAttachStderr(true)
                .exec()
                .getId();
        return EngineSocket.attach(
                engine.connection.host, engine.connection.tls, "/exec/" + exec + "/start", "{}", () -> {}, limit);
    }

    static List<String> command(String before, List<String> arguments) {
        return Stream.of(List.of("sh", "-c", before + "; exec \"$@\"", "sh"), COMMAND, arguments)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public String toString() {
        return "container " + container;
    }
}
