package io.nonet.docker;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.docker.internal.ExportException;
import io.nonet.docker.internal.HostImages;
import io.nonet.docker.internal.ImageName;
import io.nonet.docker.internal.ImageTransfer;
import io.nonet.docker.internal.RegistryLogins;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** An image of this host's container engine, to copy to machines that run a Docker engine themselves. */
public final class LocalImage {
    /** How long a machine's engine may take to load a small image. A large one gets more time. */
    public static final Duration LOAD_LIMIT = Duration.ofMinutes(5);

    private final HostImages.Image image;

    private LocalImage(HostImages.Image image) {
        this.image = image;
    }

    /** Finds an image by its name or id; empty if it does not exist, or no engine answers. */
    public static Optional<LocalImage> find(String name) {
        try (HostImages host = HostImages.open()) {
            return ImageName.parse(name)
                    .flatMap(host::find)
                    .or(() -> host.findById(name))
                    .map(LocalImage::new);
        } catch (EnvironmentUnusableException e) {
            return Optional.empty();
        }
    }

    /** Has this host's engine pull an image, with the user's logins. Returns the engine's error; empty if it has the image now. */
    public static Optional<String> pull(String name, Duration limit) {
        Optional<ImageName> parsed = ImageName.parse(name);
        if (parsed.isEmpty()) {
            return Optional.of("invalid reference format");
        }
        long start = System.nanoTime();
        try (HostImages host = HostImages.open(limit)) {
            RegistryLogins logins = new RegistryLogins(parsed.get()).addUsers(System.getenv());
            return host.pull(parsed.get(), logins.found(), words -> {
                if (Duration.ofNanos(System.nanoTime() - start).compareTo(limit) > 0) {
                    throw new CancellationException("not pulled within " + limit.toSeconds() + " s");
                }
            });
        } catch (CancellationException | EnvironmentUnusableException e) {
            return Optional.of(String.valueOf(e.getMessage()).strip());
        }
    }

    /**
     * Copies the image to the Docker engine on a machine.
     *
     * @param name the image's name there, with a tag
     */
    public void copyTo(Machine machine, String name) {
        try (HostImages host = HostImages.open()) {
            ImageTransfer transfer = new ImageTransfer(host, image, List.of(name));
            if (!transfer.nameCopy(machine)) {
                transfer.copyTo(List.of(machine), words -> {});
            }
        } catch (ExportException e) {
            throw new MachineException(
                    machine.node().name(), "cannot get the image " + name + " from your engine: " + e.getMessage(), e);
        }
    }
}
