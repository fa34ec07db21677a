package io.nonet.docker.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.docker.EngineConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The images that are unpacked on this computer: a volume that outlives the clusters, and that all their clients mount read-only. Any number
 * of processes may use it at once.
 *
 * <p>An image is in use while a container exists that has claimed it, running or not. {@code image-store.pl} has the layout.
 */
public final class ImageStore {
    static final String NAME = "the image store";

    private static final String LIMIT_VARIABLE = "NONET_IMAGE_STORE_LIMIT";
    private static final String USUAL_LIMIT = "10GB";
    private static final Pattern SIZE =
            Pattern.compile("0|(\\d{1,6}(?:\\.\\d{1,3})?) ?([MG])B?", Pattern.CASE_INSENSITIVE);

    private final DockerClient docker;
    private final StoreContainer container;

    /**
     * An image in the store.
     *
     * @param name the last one by which it was used
     * @param bytes of its layers; one that several images have counts for the last that would be dropped
     */
    public record Stored(State state, long bytes, String name) {}

    public enum State {
        USED,
        KEPT,
        DROPPED
    }

    private ImageStore(DockerClient docker, StoreContainer container) {
        this.docker = docker;
        this.container = container;
    }

    /**
     * The size in bytes beyond which unused images are dropped.
     *
     * @throws EnvironmentUnusableException if the variable has no size
     */
    public static long limit(Map<String, String> environment) {
        String text = environment.getOrDefault(LIMIT_VARIABLE, "").strip();
        Matcher size = SIZE.matcher(text.isEmpty() ? USUAL_LIMIT : text);
        if (!size.matches()) {
            throw new EnvironmentUnusableException(
                    LIMIT_VARIABLE + ": expected a size such as 500MB or 20GB, found " + text + ".",
                    "Correct it, or unset it for " + USUAL_LIMIT + ".");
        }
        return size.group(1) == null
                ? 0
                : Math.round(Double.parseDouble(size.group(1)) * (size.group(2).equalsIgnoreCase("G") ? 1e9 : 1e6));
    }

    /**
     * Returns once the store has an image. If the disk is full, it drops all unused images, and tries once more.
     *
     * @param machines that will use it, and have {@linkplain StoreVolume#isMountedBy mounted the store}
     * @param progress is told each advance in words
     * @return the path of the archive that their engines load
     * @throws MachineException if the store fails
     * @throws ExportException if the host's engine does
     */
    public static String provide(
            HostImages host, HostImages.Image image, List<Machine> machines, Consumer<String> progress) {
        List<String> users =
                machines.stream().map(machine -> ((InContainer) machine).id()).toList();
        return provideFor(host, image, users, progress);
    }

    /** Unpacks images for machines that do not exist yet, and keeps them in use until an action has ended. Fails as {@link #provide} does. */
    public static void reserve(HostImages host, List<HostImages.Image> images, Runnable meanwhile) {
        // This container only claims them. One that unpacks an image locks it until it ends.
        open(holder -> {
            images.forEach(image -> provideFor(host, image, List.of(holder.container.id()), words -> {}));
            meanwhile.run();
            return true;
        });
    }

    private static String provideFor(
            HostImages host, HostImages.Image image, List<String> users, Consumer<String> progress) {
        long limit = limit(System.getenv());
        for (boolean mayRepeat = true; ; mayRepeat = false) {
            try {
                return open(store -> store.keep(host, image, users, limit, progress));
            } catch (MachineException | ExportException e) {
                boolean isFull = PullError.of(image.name(), String.valueOf(e.getMessage())) == PullError.FULL_DISK;
                // This also removes what the attempt has left.
                long freed = bytes(open(store -> store.trim(isFull ? 0 : limit, false)), State.DROPPED);
                if (!mayRepeat || !isFull || freed == 0) {
                    throw e;
                }
            }
        }
    }

    private String keep(
            HostImages host, HostImages.Image image, List<String> users, long limit, Consumer<String> progress) {
        String folder = StoreVolume.FOLDER + "/images/" + image.key();
        List<String> claim = new ArrayList<>(List.of(image.key(), image.name(), container.id()));
        claim.addAll(users);
        if (!awaitTurn(claim, image, progress).equals("whole")) {
            String archive = folder + "/work/archive";
            host.save(image, progress, stream -> container.unpack(stream, archive));
            ImageArchive.requireLayers(archive, command -> container.exec(StoreContainer.LIMIT, command));
            progress.accept("unpacking it, once for this computer");
            container.run(ImageArchive.timeToUnpack(image.bytes()), "fill", List.of(image.key()));
        }
        trim(limit, false);
        return folder + "/image.tar";
    }

    /** A command that is suspended keeps its turn, so this waits only as long as unpacking may take. */
    private String awaitTurn(List<String> claim, HostImages.Image image, Consumer<String> progress) {
        long start = System.nanoTime();
        do {
            String answer = container.run(StoreContainer.LIMIT, "claim", claim);
            if (!answer.startsWith("busy ")) {
                return answer;
            }
            progress.accept(answer.substring("busy ".length()));
        } while (System.nanoTime() - start
                < ImageArchive.timeToUnpack(image.bytes()).toNanos());
        throw new MachineException(NAME, "another command does not finish unpacking " + image.name());
    }

    /**
     * All images; none if there is no store.
     *
     * @throws MachineException if the store fails
     */
    public static List<Stored> list() {
        return withEngine(docker -> trimIfPresent(docker, Long.MAX_VALUE, true));
    }

    /**
     * Drops all images that are not in use, and the volume if nothing is left. Returns all that it had.
     *
     * @param pretends whether to drop nothing
     * @throws MachineException if the store fails
     */
    public static List<Stored> empty(boolean pretends) {
        return withEngine(docker -> {
            List<Stored> all = trimIfPresent(docker, 0, pretends);
            if (!pretends && all.stream().allMatch(image -> image.state() == State.DROPPED)) {
                StoreVolume.remove(docker);
            }
            return all;
        });
    }

    /** The size of the images in one state. */
    public static long bytes(List<Stored> images, State state) {
        return images.stream()
                .filter(image -> image.state() == state)
                .mapToLong(Stored::bytes)
                .sum();
    }

    private static List<Stored> trimIfPresent(DockerClient docker, long limit, boolean pretends) {
        return StoreVolume.exists(docker) ? open(docker, store -> store.trim(limit, pretends)) : List.of();
    }

    private List<Stored> trim(long limit, boolean pretends) {
        // In this order: a container that begins between the two questions must not be taken for one that has ended.
        List<String> noted = container
                .run(StoreContainer.LIMIT, "users", List.of())
                .lines()
                .distinct()
                .toList();
        Set<String> existing = StoreVolume.users(docker);
        List<String> arguments = new ArrayList<>(List.of(Long.toString(limit), pretends ? "pretend" : "drop"));
        noted.stream().filter(user -> !existing.contains(user)).forEach(arguments::add);
        return container
                .run(StoreContainer.LIMIT, "trim", arguments)
                .lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new Stored(
                        State.valueOf(words[0].toUpperCase(Locale.ROOT)), Long.parseLong(words[1]), words[2]))
                .toList();
    }

    private static <T> T open(Function<ImageStore, T> work) {
        return withEngine(docker -> open(docker, work));
    }

    private static <T> T open(DockerClient docker, Function<ImageStore, T> work) {
        try (StoreContainer container = StoreContainer.start(docker)) {
            return work.apply(new ImageStore(docker, container));
        }
    }

    private static <T> T withEngine(Function<DockerClient, T> work) {
        try (DockerClient docker = EngineConnection.open()) {
            return work.apply(docker);
        } catch (DockerException | IOException e) {
            throw new MachineException(NAME, String.valueOf(e.getMessage()).strip(), e);
        }
    }
}
