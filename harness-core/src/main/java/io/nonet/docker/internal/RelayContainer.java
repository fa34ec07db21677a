package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.stream.internal.Streams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.exception.ConflictException;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.exception.NotModifiedException;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.LogConfig;
import org.jspecify.annotations.Nullable;

/**
 * The container on a cluster's network through which all processes connect to its nodes and tasks. It has no capability, and listens on
 * no port. The nodes take it for the host, so its connections meet the host's faults, and go silent when a node loses its power.
 *
 * <p>It ends ten seconds after the last process has left it, which tells other hosts that a test's cluster is abandoned. So a process that
 * has used it stays connected. Thread-safe.
 */
final class RelayContainer {
    /** Its first process. It waits a minute for the first stream. */
    private static final String WHILE_USED = """
            $SIG{CHLD} = 'IGNORE';
            for (my $left = 120; $left; $left = (() = glob '/proc/[0-9]*') > 1 ? 20 : $left - 1) { select undef, undef, undef, 0.5 }
            """;

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** It may end, or be created by another process, between two calls. */
    private static final int ATTEMPTS = 3;

    private final Engine engine;
    private final String cluster;
    private final String network;
    private final String name;
    private final ContainerLink link;
    private final Set<Streams> watched = ConcurrentHashMap.newKeySet();
    private volatile boolean isOver;
    private volatile boolean wasUsed;
    private Duration lostBefore = Duration.ZERO;

    /** By {@link System#nanoTime}; null unless its streams have broken, and are not back yet. */
    private @Nullable Long lostSince;

    /** @param network the id of the cluster's network */
    RelayContainer(Engine engine, String cluster, String network) {
        this.engine = engine;
        this.cluster = cluster;
        this.network = network;
        // No node's name has a dot.
        this.name = MachineContainer.name(cluster, "nonet.relay");
        this.link = new ContainerLink(
                engine.connection, name, new ExecTransport(engine, name, ExecTransport.MORE_FILES, PAUSE), this::start);
    }

    /** Empty while it is not connected. */
    Optional<Streams> current() {
        return link.current();
    }

    /**
     * Returns its streams once they answer; empty if the cluster is gone, or the thread is interrupted.
     *
     * @throws EnvironmentUnusableException if the engine is lost or has stalled, or the container does not run
     */
    Optional<Streams> connect() {
        Optional<Streams> open = current();
        if (isOver || (open.isPresent() && link.latency.silence().compareTo(ContainerLink.STALL) < 0)) {
            return open;
        }
        if (wasUsed) {
            engine.connection.requireAnswer();
            link.dropIfSilent();
        }
        for (int attempt = 1; !isOver && !Thread.currentThread().isInterrupted(); attempt++) {
            try {
                return Optional.of(watch(link.connect()));
            } catch (IOException | DockerException | UncheckedIOException e) {
                if (attempt == ATTEMPTS && !isOver) {
                    engine.connection.requireAnswer();
                    throw new EnvironmentUnusableException(
                            "The container " + name + ", through which Nonet reaches the cluster, does not run: "
                                    + String.valueOf(e.getMessage()).strip(),
                            "Check the engine's log. If you remove that container, Nonet makes a new one.",
                            e);
                }
            }
        }
        return Optional.empty();
    }

    private Streams watch(Streams streams) {
        wasUsed = true;
        if (watched.add(streams)) {
            setLost(false);
            streams.atEnd(() -> {
                watched.remove(streams);
                setLost(!isOver);
                Thread.startVirtualThread(this::reconnect);
            });
        }
        return streams;
    }

    private void reconnect() {
        while (!isOver && current().isEmpty()) {
            try {
                var _ = connect();
            } catch (EnvironmentUnusableException e) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
        setLost(false);
    }

    private void start() {
        try {
            startUnlessRunning();
        } catch (NotFoundException e) {
            ClusterResources resources = ClusterResources.find(engine.docker, cluster);
            // A new container would keep the network of a cluster that is being removed.
            Optional<String> image = resources.nodeImage().filter(_ -> resources.hasNetwork(network));
            if (image.isEmpty()) {
                isOver = true;
                throw e;
            }
            create(resources, image.get());
            startUnlessRunning();
        }
    }

    private void startUnlessRunning() {
        try {
            engine.docker.startContainerCmd(name).exec();
        } catch (NotModifiedException expected) {
            // Another process uses it.
        }
    }

    /** Creates it without starting it. */
    void create(ClusterResources resources, String image) {
        Map<String, String> labels = resources.commonLabels();
        labels.put(Labels.RELAY, "true");
        try (CreateContainerCmd create = engine.docker.createContainerCmd(image)) {
            create.withName(name)
                    .withLabels(labels)
                    .withEntrypoint("perl", "-e", WHILE_USED)
                    .withCmd()
                    .withStopSignal("SIGKILL")
                    .withHostConfig(Unconfined.forSignals()
                            .withNetworkMode(cluster)
                            .withCapDrop(Capability.ALL)
                            .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE)))
                    .exec();
        } catch (ConflictException expected) {
            // Another process was quicker.
        }
    }

    private synchronized void setLost(boolean isLost) {
        lostBefore = timeLost();
        lostSince = isLost ? System.nanoTime() : null;
    }

    private synchronized Duration timeLost() {
        return lostSince == null ? lostBefore : lostBefore.plusNanos(System.nanoTime() - lostSince);
    }

    Duration timeStalled() {
        return link.latency.timeStalled().plus(timeLost());
    }

    Duration roundTrip() {
        return link.latency.roundTrip();
    }

    /** Whether its cluster is gone. */
    boolean isOver() {
        return isOver;
    }

    /** Leaves the container to the removal of its cluster. */
    void close() {
        isOver = true;
        link.drop();
    }
}
