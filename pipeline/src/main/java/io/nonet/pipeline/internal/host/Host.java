package io.nonet.pipeline.internal.host;

import io.nonet.docker.DockerProvisioner;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.File;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The computer on which Nonet runs.
 *
 * @param folder absolute; paths start there, and it holds {@code runs/} and {@code .nonet/}
 * @param engine connects to Docker once that is needed
 * @param messages gets lines for the user
 */
public record Host(
        Path folder,
        Map<String, String> environment,
        Clock clock,
        Supplier<DockerProvisioner> engine,
        Consumer<String> messages) {
    public void say(String line) {
        messages.accept(line);
    }

    public Host in(Path other) {
        return new Host(other, environment, clock, engine, messages);
    }

    public Host silent() {
        return new Host(folder, environment, clock, engine, line -> {});
    }

    /** The name of a file without this folder, if it is in that. */
    public String shown(String file) {
        String start = folder + File.separator;
        return file.startsWith(start) ? file.substring(start.length()) : file;
    }

    /**
     * Builds the machine images of a cluster that Docker does not have yet. Does nothing if all nodes have the default versions and none runs Vault, since the
     * script {@code nonet} has built their image. With {@code --no-install} nothing is built.
     */
    public void buildNonDefaultImages(Topology topology) {
        if (topology.vault() || !topology.allVersions().equals(List.of(Versions.DEFAULT))) {
            buildImages(topology);
        }
    }

    /** The same with the default image, for a command that the script has not built it for. */
    public void buildImages(Topology topology) {
        if (!"no".equals(environment.get("NONET_INSTALL"))) {
            engine.get().prepare(topology, messages);
        }
    }
}
