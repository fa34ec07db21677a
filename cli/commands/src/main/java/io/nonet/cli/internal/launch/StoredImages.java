package io.nonet.cli.internal.launch;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.docker.internal.ImageArchive;
import io.nonet.docker.internal.ImageStore;
import io.nonet.docker.internal.ImageStore.State;
import io.nonet.docker.internal.ImageStore.Stored;
import io.nonet.docker.internal.StoreVolume;
import io.nonet.support.internal.MessageText;
import java.util.List;

/** Describes and cleans up the store of unpacked Docker images, for {@code nonet doctor} and {@code nonet sweep}. */
final class StoredImages {
    private StoredImages() {}

    static String summary(List<Stored> images, long limit) {
        long used = ImageStore.bytes(images, State.USED);
        if (images.isEmpty()) {
            return "empty; its limit is " + ImageArchive.megabytes(limit);
        }
        return "%s in the volumes %s…, %s of %s; %s in use. nonet sweep --images removes the rest"
                .formatted(
                        MessageText.count(images.size(), "image"),
                        StoreVolume.PREFIX,
                        ImageArchive.megabytes(
                                images.stream().mapToLong(Stored::bytes).sum()),
                        ImageArchive.megabytes(limit),
                        ImageArchive.megabytes(used));
    }

    /** Empties the store, and returns a line for each image. */
    static List<String> sweep(boolean dryRun) {
        try {
            return ImageStore.empty(dryRun).stream()
                    .map(image -> image.state() == State.USED
                            ? "Keeping the unpacked image " + image.name() + ": a cluster uses it."
                            : (dryRun ? "Would remove" : "Removed") + " the unpacked image " + image.name() + ": "
                                    + ImageArchive.megabytes(image.bytes()) + ".")
                    .toList();
        } catch (MachineException e) {
            throw new EnvironmentUnusableException(
                    "Cannot empty " + e.getMessage() + ".",
                    "Remove all clusters, and run docker volume rm $(docker volume ls --quiet --filter name="
                            + StoreVolume.PREFIX + ").",
                    e);
        }
    }
}
