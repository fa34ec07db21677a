package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Ticker;
import io.nonet.cluster.internal.Waiting;
import io.nonet.image.internal.BuildProgress;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.support.internal.Sha256;
import java.time.Duration;
import java.util.Optional;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.ConflictException;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.exception.NotModifiedException;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Lets one process at a time build an image. Those that share an engine may share no file, so the lock is a container: the engine gives its
 * name only once. The container ends and is removed when its holder sends no more signals, so a killed build blocks nobody for long.
 */
final class BuildLock implements AutoCloseable {
    private static final String WHILE_SIGNALLED = "trap SECONDS=0 USR1; while ((SECONDS < 15)); do sleep 1; done";
    private static final Duration SIGNALS = Duration.ofSeconds(3);

    /** A build that compiles all programs on a slow host takes a quarter of this. */
    private static final Duration LIMIT = Duration.ofHours(2);

    private final TemporaryContainer container;
    private final Ticker signals;

    private BuildLock(DockerClient docker, TemporaryContainer container) {
        String id = container.id();
        this.container = container;
        start(docker, id);
        this.signals = new Ticker(SIGNALS, () -> {
            try {
                docker.killContainerCmd(id).withSignal("USR1").exec();
            } catch (DockerException | EnvironmentUnusableException expected) {
                // At worst another process builds the same image, too.
            }
        });
    }

    /**
     * Waits until no other process builds this image.
     *
     * @param tool any image with Bash
     */
    static BuildLock take(DockerClient docker, ImageRecipe recipe, String tool, BuildProgress progress) {
        String name = nameFor(recipe);
        return tryToTake(docker, name, tool).orElseGet(() -> {
            try (var _ = progress.begin("waiting for another process that makes " + recipe.name())) {
                return Waiting.await("the end of another build")
                        .pollInterval(Duration.ofMillis(500))
                        .atMost(LIMIT)
                        .until(() -> tryToTake(docker, name, tool), Optional::isPresent)
                        .orElseThrow();
            } catch (ConditionTimeoutException e) {
                throw new EnvironmentUnusableException(
                        "Another process has been making " + recipe.name() + " for " + LIMIT.toHours() + " hours.",
                        "End that process, or run: docker rm --force " + name,
                        e);
            }
        });
    }

    static String nameFor(ImageRecipe recipe) {
        return "nonet-building-" + Sha256.of(recipe.name()).substring(0, 12);
    }

    static TemporaryContainer create(DockerClient docker, String name, String tool) {
        return TemporaryContainer.create(
                docker,
                tool,
                settings -> settings.withName(name)
                        .withEntrypoint("bash", "-c", WHILE_SIGNALLED)
                        .withCmd()
                        .withHostConfig(
                                Unconfined.forSignals().withNetworkMode("none").withAutoRemove(true)));
    }

    private static Optional<BuildLock> tryToTake(DockerClient docker, String name, String tool) {
        try {
            return Optional.of(new BuildLock(docker, create(docker, name, tool)));
        } catch (ConflictException e) {
            // Its holder may have been killed before it could start it.
            start(docker, name);
            return Optional.empty();
        }
    }

    private static void start(DockerClient docker, String container) {
        try {
            docker.startContainerCmd(container).exec();
        } catch (NotModifiedException | NotFoundException | ConflictException expected) {
            // It runs, or has just ended.
        }
    }

    @Override
    public void close() {
        signals.close();
        container.close();
    }
}
