package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Waiting;
import io.nonet.stream.internal.Latency;
import io.nonet.stream.internal.LostException;
import io.nonet.stream.internal.Streams;
import io.nonet.stream.internal.Transport;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/** The streams to one container. It connects when needed, so a stream that breaks fails only what was under way. Thread-safe. */
final class ContainerLink {
    /** A host that is merely busy delays an answer by less. */
    static final Duration STALL = Duration.ofSeconds(2);

    /** For the engine to start a container, or a process in one. */
    private static final Duration TO_OPEN = Duration.ofMinutes(1);

    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(10);

    /** The command {@code true} takes 2 to 4 ms. */
    private static final Duration USUAL_COMMAND = Duration.ofMillis(10);

    /** The shortest so far, in nanoseconds. Static, because all containers run on the same host. */
    private static final LongAccumulator COMMAND = new LongAccumulator(Math::min, Long.MAX_VALUE);

    private static final LongAccumulator ROUND_TRIP = new LongAccumulator(Math::min, Long.MAX_VALUE);

    final Latency latency = new Latency(System::nanoTime, STALL);
    private final EngineConnection engine;
    private final String name;
    private final Transport transport;
    private final Runnable beforeOpening;
    private final Lock opening = new ReentrantLock();
    private volatile Optional<Streams> streams = Optional.empty();

    /**
     * @param name for messages
     * @param beforeOpening may refuse by an exception
     */
    ContainerLink(EngineConnection engine, String name, Transport transport, Runnable beforeOpening) {
        this.engine = engine;
        this.name = name;
        this.transport = transport;
        this.beforeOpening = beforeOpening;
    }

    ContainerLink(EngineConnection engine, String name, Transport transport) {
        this(engine, name, transport, () -> {});
    }

    /** The way to the engine says nothing about the speed of its host. */
    static HostSpeed hostSpeed() {
        long command = COMMAND.get();
        return command == Long.MAX_VALUE
                ? HostSpeed.USUAL
                : new HostSpeed(Duration.ofNanos(Math.max(1, command - ROUND_TRIP.get())), USUAL_COMMAND);
    }

    /** Empty while it is not connected. */
    Optional<Streams> current() {
        return streams.filter(Streams::areOpen);
    }

    /** @throws DockerException if the container is gone, or does not run */
    Streams connect() throws IOException {
        try {
            opening.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        try {
            Optional<Streams> known = current();
            if (known.isPresent()) {
                return known.get();
            }
            beforeOpening.run();
            Streams opened = Streams.open(transport, latency, TO_OPEN);
            streams = Optional.of(opened);
            Thread.startVirtualThread(() -> measure(opened));
            return opened;
        } finally {
            opening.unlock();
        }
    }

    /** The time limits follow the fastest command, so one has to be short. */
    private void measure(Streams opened) {
        try {
            var _ = run(opened, TO_OPEN, List.of("true"), InputStream.nullInputStream());
        } catch (IOException expected) {
            // The command for which they were opened tells why.
        }
    }

    private ExecResult run(Streams through, Duration limit, List<String> command, InputStream input)
            throws IOException {
        long start = System.nanoTime();
        Streams.Ending ending =
                through.run(command, input, () -> hostSpeed().stretch(limit), EngineHttpClient.TO_ANSWER);
        COMMAND.accumulate(System.nanoTime() - start);
        ROUND_TRIP.accumulate(
                latency.roundTrip().isZero()
                        ? Long.MAX_VALUE
                        : latency.roundTrip().toNanos());
        return new ExecResult(ending.exitCode(), ending.stdout(), ending.stderr());
    }

    /**
     * Runs a command once, whatever happens to its stream.
     *
     * @throws MachineException if it cannot be run, or does not end in time
     * @throws EnvironmentUnusableException if the engine is the reason
     */
    ExecResult exec(Duration limit, List<String> command, InputStream input) {
        String quoted = "'" + String.join(" ", command) + "'";
        try {
            if (current().isPresent() && latency.silence().compareTo(STALL) > 0) {
                engine.requireAnswer();
                dropIfSilent();
            }
            return run(connect(), limit, command, input);
        } catch (IOException | DockerException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new MachineException(name, "interrupted while it ran " + quoted, e);
            }
            engine.requireAnswer();
            if (e instanceof SocketTimeoutException) {
                throw new MachineException(
                        name, quoted + " did not end within " + hostSpeed().words(limit), e);
            }
            throw new MachineException(
                    name,
                    e instanceof LostException
                            ? "its stream from the engine has broken, so " + quoted + " may or may not have run"
                            : "cannot run " + quoted + ": "
                                    + String.valueOf(e.getMessage()).strip(),
                    e);
        }
    }

    /** For an engine that answers: a router that has forgotten a connection says nothing, so a stream that stays silent is given up. */
    void dropIfSilent() {
        try {
            Waiting.await("an answer of " + name)
                    .pollInterval(Duration.ofMillis(20))
                    .atMost(hostSpeed().stretch(SILENCE_LIMIT))
                    .until(() -> latency.silence().compareTo(STALL) < 0);
        } catch (ConditionTimeoutException e) {
            drop();
        } catch (TerminalFailureException expected) {
            // The thread stays interrupted.
        }
    }

    /** Gives up all commands and connections. */
    void drop() {
        streams.ifPresent(Streams::close);
    }
}
