package io.nonet.docker.internal;

import nonet.internal.com.github.dockerjava.api.DockerClient;

/** A machine that is a container of this host's engine. */
public interface InContainer {
    DockerClient docker();

    /** The container's full id. */
    String id();
}
