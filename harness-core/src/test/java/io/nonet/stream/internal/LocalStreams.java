package io.nonet.stream.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Streams whose real script runs as a process of this computer. */
public final class LocalStreams implements AutoCloseable {
    private final List<Process> started = new ArrayList<>();
    private final Streams streams;

    public LocalStreams() {
        Transport transport = (arguments, _) -> {
            Process script = new ProcessBuilder(Stream.concat(Transport.COMMAND.stream(), arguments.stream())
                            .toList())
                    .start();
            started.add(script);
            return Transport.Session.begin(
                    script.getInputStream(),
                    script.getOutputStream(),
                    () -> script.toHandle().destroyForcibly());
        };
        try {
            streams = Streams.open(
                    transport, new Latency(System::nanoTime, Duration.ofMillis(500)), Duration.ofSeconds(20));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Streams streams() {
        return streams;
    }

    public Optional<Streams> current() {
        return Optional.of(streams).filter(Streams::areOpen);
    }

    public Process script() {
        return started.getFirst();
    }

    /** How many commands and connections are open. */
    public int count() {
        return streams.count();
    }

    /** Stops the script, as an engine that stalls does. */
    public void freeze() throws IOException {
        new ProcessBuilder("sh", "-c", "kill -s STOP " + script().pid())
                .start()
                .onExit()
                .join();
    }

    /** Returns once the script is gone. */
    @Override
    public void close() {
        streams.close();
        script().onExit().join();
    }
}
