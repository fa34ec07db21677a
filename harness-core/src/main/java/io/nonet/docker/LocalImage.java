package io.nonet.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.PullImageResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** An image of this host's container engine, to copy to machines that run a Docker engine themselves. */
public final class LocalImage {
    /** How long a machine's engine may take to load an image. */
    public static final Duration LOAD_LIMIT = Duration.ofMinutes(5);

    /** Tags what the machine's engine has loaded. Its ID differs from the host's if only one of them uses containerd's image store. */
    private static final String SCRIPT = """
            set -o pipefail
            printed=$(tar --create --directory "$1" . | docker load --quiet)
            loaded=$?
            rm --recursive --force "$1"
            [ $loaded = 0 ] && docker tag "${printed##* }" "$2"
            """;

    private final DockerClient docker;
    private final String id;

    private LocalImage(DockerClient docker, String id) {
        this.docker = docker;
        this.id = id;
    }

    /** Finds an image by its name; empty if it does not exist, or no engine answers. */
    public static Optional<LocalImage> find(String name) {
        try {
            DockerClient docker = EngineConnection.open();
            return Optional.of(
                    new LocalImage(docker, docker.inspectImageCmd(name).exec().getId()));
        } catch (NotFoundException | EnvironmentUnusableException e) {
            return Optional.empty();
        }
    }

    /** Has this host's engine pull an image. Returns the engine's error; empty if it has the image now. */
    public static Optional<String> pull(String name, Duration limit) {
        // Without a tag the engine would pull all.
        String tagged = name.matches(".*[:@][^/]*") ? name : name + ":latest";
        try (PullImageResultCallback pulling =
                EngineConnection.open().pullImageCmd(tagged).exec(new PullImageResultCallback())) {
            return pulling.awaitCompletion(limit.toMillis(), TimeUnit.MILLISECONDS)
                    ? Optional.empty()
                    : Optional.of("not pulled within " + limit.toSeconds() + " s");
        } catch (DockerException | DockerClientException | EnvironmentUnusableException | IOException e) {
            return Optional.of(String.valueOf(e.getMessage()).strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    /**
     * Copies the image to the Docker engine on a machine.
     *
     * @param name the image's name there, with a tag
     */
    public void copyTo(Machine machine, String name) {
        String folder = "/var/tmp/nonet-image-" + id.substring(id.indexOf(':') + 1);
        try (InputStream archive = docker.saveImageCmd(id).exec()) {
            machine.unpack(archive, folder);
        } catch (DockerException | IOException e) {
            throw new MachineException(
                    machine.node().name(), "cannot copy the image " + name + " to it: " + e.getMessage(), e);
        }
        machine.run(LOAD_LIMIT, "cannot load the image " + name, List.of("bash", "-c", SCRIPT, "bash", folder, name));
    }
}
