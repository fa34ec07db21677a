package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;

/**
 * The images that are unpacked on this computer. Each project has a {@link StoreVolume} that outlives its clusters, and that only their
 * clients mount, read-only. One limit holds for all volumes together. Any number of processes may use them at once.
 *
 * <p>An image is in use while a container exists that has claimed it, running or not. {@code image-store.pl} has the layout.
 */
public final class ImageStore {

    private static final String LIMIT_VARIABLE = "NONET_IMAGE_STORE_LIMIT";
    private static final String USUAL_LIMIT = "10GB";
    private static final Pattern SIZE =
            Pattern.compile("0|(\\d{1,6}(?:\\.\\d{1,3})?) ?([MG])B?", Pattern.CASE_INSENSITIVE);

    private final DockerClient docker;
    private final StoreContainer container;
    private final StoreVolume volume;
    /** Where the container has the volume. */
    private final String root;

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

    private ImageStore(DockerClient docker, StoreContainer container, StoreVolume volume, String root) {
        this.docker = docker;
        this.container = container;
        this.volume = volume;
        this.root = root;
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
     * Returns once the volumes of these machines have an image. If the disk is full, it drops all unused images, and tries once more.
     *
     * @param machines that will use it, and have {@linkplain StoreVolume#mountedBy mounted a volume}
     * @param progress is told each advance in words
     * @return the path of the archive that their engines load
     * @throws MachineException if the store fails
     * @throws ExportException if the host's engine does
     */
    public static String provide(
            HostImages host, HostImages.Image image, List<Machine> machines, Consumer<String> progress) {
        Machine first = machines.getFirst();
        StoreVolume volume = StoreVolume.mountedBy(first)
                .orElseThrow(() -> new MachineException(first.node().name(), "has no image store"));
        List<String> ids =
                machines.stream().map(machine -> ((InContainer) machine).id()).toList();
        provideFor(volume, host, image, ids, progress);
        return folderOf(image) + "/image.tar";
    }

    /**
     * Unpacks images for machines that do not exist yet, and keeps them in use until an action has ended. Fails as {@link #provide} does.
     *
     * @param project the folder in which their cluster is launched
     */
    public static void reserve(Path project, HostImages host, List<HostImages.Image> images, Runnable meanwhile) {
        StoreVolume volume = StoreVolume.ofProject(project);
        // This container only claims them. One that unpacks an image locks it until it ends.
        open(volume, holder -> {
            images.forEach(image -> provideFor(volume, host, image, List.of(holder.container.id()), words -> {}));
            meanwhile.run();
            return true;
        });
    }

    private static void provideFor(
            StoreVolume volume,
            HostImages host,
            HostImages.Image image,
            List<String> users,
            Consumer<String> progress) {
        long limit = limit(System.getenv());
        for (boolean mayRepeat = true; ; mayRepeat = false) {
            try {
                boolean hasGrown = open(volume, store -> store.keep(host, image, users, limit, progress));
                if (hasGrown) {
                    trimAll(Optional.of(volume), limit, false);
                }
                return;
            } catch (MachineException | ExportException e) {
                boolean isFull = PullError.of(image.name(), String.valueOf(e.getMessage())) == PullError.FULL_DISK;
                // This also removes what the attempt has left.
                long freed = bytes(trimAll(Optional.of(volume), isFull ? 0 : limit, false), State.DROPPED);
                if (!mayRepeat || !isFull || freed == 0) {
                    throw e;
                }
            }
        }
    }

    private static String folderOf(HostImages.Image image) {
        return StoreVolume.FOLDER + "/images/" + image.key();
    }

    /** Returns whether it had to unpack the image. */
    private boolean keep(
            HostImages host, HostImages.Image image, List<String> users, long limit, Consumer<String> progress) {
        List<String> claim = new ArrayList<>(List.of(image.key(), image.name(), container.id()));
        claim.addAll(users);
        if (awaitTurn(claim, image, progress).equals("whole")) {
            trim(limit, false);
            return false;
        }
        String archive = folderOf(image) + "/work/archive";
        host.save(image, progress, stream -> container.unpack(stream, archive));
        ImageArchive.requireLayers(archive, command -> container.exec(StoreContainer.LIMIT, command));
        progress.accept("unpacking it, once for this project");
        container.run(ImageArchive.timeToUnpack(image.bytes()), root, "fill", List.of(image.key()));
        return true;
    }

    /** A command that is suspended keeps its turn, so this waits only as long as unpacking may take. */
    private String awaitTurn(List<String> claim, HostImages.Image image, Consumer<String> progress) {
        long start = System.nanoTime();
        do {
            String answer = container.run(StoreContainer.LIMIT, root, "claim", claim);
            if (!answer.startsWith("busy ")) {
                return answer;
            }
            progress.accept(answer.substring("busy ".length()));
        } while (System.nanoTime() - start
                < ImageArchive.timeToUnpack(image.bytes()).toNanos());
        throw new MachineException(StoreContainer.NAME, "another command does not finish unpacking " + image.name());
    }

    /**
     * All images; none if there is no store.
     *
     * @throws MachineException if the store fails
     */
    public static List<Stored> list() {
        return trimAll(Optional.empty(), Long.MAX_VALUE, true);
    }

    /**
     * Drops all images that are not in use, and each volume in which nothing is left. Returns all that they had.
     *
     * @param pretends whether to drop nothing
     * @throws MachineException if the store fails
     */
    public static List<Stored> empty(boolean pretends) {
        return trimAll(Optional.empty(), 0, pretends);
    }

    /** The size of the images in one state. */
    public static long bytes(List<Stored> images, State state) {
        return images.stream()
                .filter(image -> image.state() == state)
                .mapToLong(Stored::bytes)
                .sum();
    }

    /**
     * Drops unused images until all volumes together fit into a limit, and removes those that have none left.
     *
     * @param first keeps its images before all others do
     */
    private static List<Stored> trimAll(Optional<StoreVolume> first, long limit, boolean pretends) {
        return withEngine(engine -> {
            DockerClient docker = engine.docker;
            Map<StoreVolume, String> folders = new LinkedHashMap<>();
            Stream.concat(first.stream(), StoreVolume.all(docker).stream())
                    .forEach(volume -> folders.put(volume, "/stores/" + volume.name()));
            if (folders.isEmpty()) {
                return List.of();
            }
            List<Stored> all = new ArrayList<>();
            List<StoreVolume> emptied = new ArrayList<>();
            try (StoreContainer container = StoreContainer.start(engine, folders)) {
                folders.forEach((volume, folder) -> {
                    long rest = Math.max(0, limit - bytes(all, State.USED) - bytes(all, State.KEPT));
                    List<Stored> images = new ImageStore(docker, container, volume, folder).trim(rest, pretends);
                    all.addAll(images);
                    if (!pretends && images.stream().allMatch(image -> image.state() == State.DROPPED)) {
                        emptied.add(volume);
                    }
                });
            }
            emptied.forEach(volume -> volume.remove(docker));
            return all;
        });
    }

    private List<Stored> trim(long limit, boolean pretends) {
        // In this order: a container that begins between the two questions must not be taken for one that has ended.
        List<String> noted = container
                .run(StoreContainer.LIMIT, root, "users", List.of())
                .lines()
                .distinct()
                .toList();
        Set<String> existing = volume.users(docker);
        List<String> arguments = new ArrayList<>(List.of(Long.toString(limit), pretends ? "pretend" : "drop"));
        noted.stream().filter(user -> !existing.contains(user)).forEach(arguments::add);
        return container
                .run(StoreContainer.LIMIT, root, "trim", arguments)
                .lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new Stored(
                        State.valueOf(words[0].toUpperCase(Locale.ROOT)), Long.parseLong(words[1]), words[2]))
                .toList();
    }

    private static <T> T open(StoreVolume volume, Function<ImageStore, T> work) {
        return withEngine(engine -> {
            DockerClient docker = engine.docker;
            try (StoreContainer container = StoreContainer.start(engine, Map.of(volume, StoreVolume.FOLDER))) {
                return work.apply(new ImageStore(docker, container, volume, StoreVolume.FOLDER));
            }
        });
    }

    private static <T> T withEngine(Function<Engine, T> work) {
        Engine engine = Engine.connect();
        try (DockerClient _ = engine.docker) {
            return work.apply(engine);
        } catch (DockerException | IOException e) {
            throw new MachineException(
                    StoreContainer.NAME, String.valueOf(e.getMessage()).strip(), e);
        }
    }
}
