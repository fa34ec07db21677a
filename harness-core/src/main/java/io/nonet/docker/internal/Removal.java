package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Waiting;
import java.time.Duration;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.ConflictException;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import org.awaitility.core.ConditionTimeoutException;

/** Removes Docker containers and other resources, and tolerates that another process removes them at the same time. */
public final class Removal {
    private static final Duration ENDPOINTS = Duration.ofSeconds(3);

    private Removal() {}

    /** Kills and removes a container with its volumes; safe to repeat, and on an interrupted thread. */
    public static void ofContainer(DockerClient docker, String container) {
        // Calls to the engine would be cancelled while the thread is marked as interrupted.
        boolean interrupted = Thread.interrupted();
        try {
            ifPresent(() -> docker.removeContainerCmd(container)
                    .withForce(true)
                    .withRemoveVolumes(true)
                    .exec());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Before Docker 29.10.1, a network may have "active endpoints" for a moment after its last container is gone. */
    static void ofNetwork(DockerClient docker, String network) {
        Runnable removal =
                () -> ifPresent(() -> docker.removeNetworkCmd(network).exec());
        try {
            Waiting.uninterruptibly(() -> Waiting.await("the removal of a network")
                    .atMost(ENDPOINTS)
                    .ignoreExceptionsMatching(
                            refusal -> String.valueOf(refusal.getMessage()).contains("active endpoints"))
                    .untilAsserted(removal::run));
        } catch (ConditionTimeoutException e) {
            // Throws the engine's answer.
            removal.run();
        }
    }

    /** Runs a removal. Ignores that the resource is gone, or is being removed by another call. */
    public static void ifPresent(Runnable removal) {
        try {
            removal.run();
        } catch (NotFoundException e) {
            // It is already gone.
        } catch (DockerException e) {
            String answer = String.valueOf(e.getMessage()).strip();
            if (!(e instanceof ConflictException) || !answer.contains("already in progress")) {
                throw new EnvironmentUnusableException(
                        "The engine cannot remove a resource: " + answer,
                        "Check what still uses it (docker ps -a, docker network inspect), then run nonet down again.",
                        e);
            }
        }
    }
}
