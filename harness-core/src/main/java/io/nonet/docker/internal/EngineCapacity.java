package io.nonet.docker.internal;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Info;

/** The processors and memory that the Docker engine has for all containers. Docker Desktop's engine has less than its host. */
public record EngineCapacity(int processors, long megabytes) {
    /** Asks the engine. One that does not tell counts as the smallest. */
    public static EngineCapacity read() {
        try (DockerClient docker = EngineChoice.open()) {
            Info info = docker.infoCmd().exec();
            return new EngineCapacity(
                    Math.max(1, requireNonNullElse(info.getNCPU(), 1)),
                    requireNonNullElse(info.getMemTotal(), 0L) >> 20);
        } catch (DockerException | IOException e) {
            return new EngineCapacity(1, 0);
        }
    }
}
