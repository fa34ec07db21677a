package io.nonet.jobs.internal.image;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.docker.internal.ExportException;
import io.nonet.docker.internal.HostImages;
import io.nonet.docker.internal.HostImages.Image;
import io.nonet.docker.internal.ImageName;
import io.nonet.docker.internal.ImageTransfer;
import io.nonet.docker.internal.PullError;
import io.nonet.docker.internal.RegistryLogins;
import io.nonet.docker.internal.StoreVolume;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.topology.Driver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Gets Docker images onto a cluster's Nomad clients. The host's Docker engine pulls missing images, and the clients get them from there.
 * Clients pull by themselves only if they can reach a registry that the host's engine cannot.
 */
public final class ClusterImages {
    private static final Duration SHORT = Duration.ofSeconds(30);
    /** A client's engine gives up by itself if the registry is silent. */
    private static final Duration CLIENT_PULL = Duration.ofHours(12);

    /** Fails if the kernel certainly runs no programs of other architectures. Containers do not have this file system mounted. */
    private static final String MAY_EMULATE = """
            grep -q binfmt_misc /proc/filesystems || exit 1
            entries=$(unshare --mount sh -c 'mount -t binfmt_misc none /mnt && ls /mnt') || exit 0
            echo "$entries" | grep -Eiq "rosetta|fex|box64|$1"
            """;

    private final Cluster cluster;
    private final List<Machine> clients;
    private final UnaryOperator<RegistryLogins> logins;
    private final boolean hasOwnWay;

    private ClusterImages(
            Cluster cluster, List<Machine> clients, UnaryOperator<RegistryLogins> logins, boolean hasOwnWay) {
        this.cluster = cluster;
        this.clients = List.copyOf(clients);
        this.logins = logins;
        this.hasOwnWay = hasOwnWay;
    }

    /** Provides images for all clients that run containers. */
    public static ClusterImages of(Cluster cluster, Machines clusterMachines) {
        return of(
                cluster,
                cluster.topology().nomadClients(Driver.DOCKER).stream()
                        .map(node -> clusterMachines.of(node))
                        .toList());
    }

    /** Provides images for these clients. */
    public static ClusterImages of(Cluster cluster, List<Machine> clients) {
        return new ClusterImages(cluster, clients, UnaryOperator.identity(), false);
    }

    /** Returns a copy with logins that are tried before the user's own. */
    public ClusterImages withLogins(UnaryOperator<RegistryLogins> adding) {
        return new ClusterImages(cluster, clients, adding, hasOwnWay);
    }

    /** Returns a copy for clients that were given a mirror or a proxy, or not. */
    public ClusterImages withOwnWay(boolean isGiven) {
        return new ClusterImages(cluster, clients, logins, isGiven);
    }

    /**
     * Reads the name of an image.
     *
     * @throws MissingImageException if no image can have it
     */
    public static ImageName name(String text) {
        return ImageName.parse(text)
                .orElseThrow(() -> new MissingImageException(
                        "which is no name of an image",
                        "write it as [REGISTRY/]REPOSITORY[:TAG][@DIGEST], with the repository in lower case",
                        false));
    }

    /**
     * The name under which Nomad takes a client's copy without asking a registry. It pulls {@code latest} each time ({@code createImage} in
     * {@code drivers/docker/driver.go}), and a copy has no digest.
     */
    public static String copyName(ImageName name) {
        return name.digest()
                .map(digest -> name.repository() + ":copy-" + digest.replaceFirst(".*:(.{12}).*", "$1"))
                .orElse(name.isLatest() ? name.repository() + ":copy" : name.toString());
    }

    /**
     * Returns once all clients have an image under its {@link #copyName}, and under its own name unless that has a digest.
     *
     * @return whether any client lacked it
     * @throws MissingImageException if it is not to be had
     * @throws MachineException if a client fails
     */
    public boolean provide(ImageName name) {
        return provideAs(
                name,
                Stream.of(name.toString(), copyName(name))
                        .filter(one -> !one.contains("@"))
                        .distinct()
                        .toList());
    }

    /** Provides an image to all clients under other names. */
    public boolean provideAs(ImageName name, List<String> names) {
        if (clients.isEmpty()) {
            return false;
        }
        String architecture = architecture();
        Optional<HostImages> engine = engine(architecture);
        try {
            Optional<Image> local = engine.flatMap(host -> host.find(name));
            // Such as one that was built on the clients.
            if (local.isEmpty()
                    && !Parallel.map(clients, client -> tag(client, name, names))
                            .contains(false)) {
                return false;
            }
            if (engine.isEmpty()) {
                return pullOnClients(name, names, "this host has no Docker engine", "", architecture);
            }
            HostImages host = engine.get();
            if (local.isEmpty() || (local.get().mayBePulledAgain() && !runs(local.get(), architecture))) {
                RegistryLogins found = logins.apply(new RegistryLogins(name)).addUsers(System.getenv());
                Optional<String> error = pull(cluster.timeline(), host, name, found);
                if (error.isPresent() && local.isEmpty()) {
                    String more = lines(found.problems().stream());
                    return pullOnClients(name, names, error.get(), more, architecture);
                }
                local = host.find(name);
            }
            Image image = local.orElseThrow(() ->
                    MissingImageException.ofPull(name, "the engine does not list it after its pull", "", architecture));
            requireArchitecture(name, image, architecture);
            try {
                return handOver(new ImageTransfer(host, image, names), name);
            } catch (ExportException e) {
                return pullSameOnClients(name, image, names, e);
            }
        } finally {
            engine.ifPresent(HostImages::close);
        }
    }

    /** Empty if none answers: a cluster of droplets needs none. */
    private static Optional<HostImages> engine(String architecture) {
        try {
            return Optional.of(HostImages.openFor(architecture));
        } catch (EnvironmentUnusableException e) {
            return Optional.empty();
        }
    }

    static Optional<String> pull(Timeline timeline, HostImages host, ImageName name, RegistryLogins found) {
        return Progress.step(
                timeline, "pull " + name + " with your Docker", progress -> host.pull(name, found.found(), progress));
    }

    private boolean handOver(ImageTransfer transfer, ImageName name) {
        List<Machine> lacking = Parallel.byItem(clients, transfer::nameCopy).entrySet().stream()
                .filter(has -> !has.getValue())
                .map(has -> has.getKey())
                .toList();
        List<Machine> rest = new ArrayList<>(lacking);
        List<Machine> withStore = lacking.stream()
                .filter(client -> StoreVolume.mountedBy(client).isPresent())
                .toList();
        if (!withStore.isEmpty() && share(transfer, name, withStore)) {
            rest.removeAll(withStore);
        }
        if (!rest.isEmpty()) {
            copy(transfer, name, rest);
        }
        return !lacking.isEmpty();
    }

    /** False if the store does not work, and copies may. */
    private boolean share(ImageTransfer transfer, ImageName name, List<Machine> machines) {
        return Progress.step(cluster.timeline(), "share " + name + " with the clients", progress -> {
            try {
                transfer.shareWith(machines, progress);
                return true;
            } catch (MachineException e) {
                String error = FailureWords.reason(e);
                if (PullError.of(name.toString(), error) == PullError.FULL_DISK) {
                    throw MissingImageException.ofFullDisk(error);
                }
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                Notes.incident(
                        cluster.timeline(), "Each client gets a copy of " + name + ", which is slower: " + error);
                return false;
            }
        });
    }

    private void copy(ImageTransfer transfer, ImageName name, List<Machine> machines) {
        try {
            Progress.step(cluster.timeline(), "copy " + name + " to the clients", progress -> {
                transfer.copyTo(machines, progress);
                return true;
            });
        } catch (MachineException e) {
            String error = FailureWords.reason(e);
            String remedy = switch (PullError.of(name.toString(), error)) {
                case FORMAT ->
                    "its layers are probably packed with zstd, and this cluster's Docker is older than 23. Launch a new cluster";
                case FULL_DISK ->
                    "make room for the clients: while it loads the image, each needs three times its size";
                default -> throw e;
            };
            throw new MissingImageException("which the clients cannot load: " + error, remedy, true);
        }
    }

    /** Has the clients pull an image that the user's engine has and cannot export. By its tag a registry may have another one, so they pull its digest. */
    private boolean pullSameOnClients(ImageName name, Image image, List<String> names, ExportException cause) {
        String error = FailureWords.reason(cause);
        if (PullError.of(name.toString(), error) == PullError.FULL_DISK) {
            throw MissingImageException.ofFullDisk(error);
        }
        Optional<ImageName> same = image.digests().stream()
                .flatMap(text -> ImageName.parse(text).stream())
                .max(Comparator.comparing(one -> one.repository().equals(name.repository())));
        String more = "";
        if (same.isPresent() && !cluster.topology().offline()) {
            List<String> errors = pullOnAll(same.get(), names, "since your Docker cannot export it");
            if (errors.isEmpty()) {
                return true;
            }
            more = lines(Stream.of("The clients cannot pull it, either: " + errors.get(0)));
        }
        throw new MissingImageException(
                "which your Docker engine cannot export: " + error + more,
                "pull or build it again, until docker save " + name + " has its layers. With containerd's image store,"
                        + " first remove it and the images that share layers with it",
                true);
    }

    /** Returns the errors. */
    private List<String> pullOnAll(ImageName name, List<String> names, String why) {
        return Progress.step(
                cluster.timeline(),
                "pull " + name + " on the clients, " + why,
                progress -> Parallel.map(clients, client -> pullOn(client, name, names)).stream()
                        .flatMap(Optional::stream)
                        .toList());
    }

    /**
     * Lets the clients try, if they may do better than the user's engine.
     *
     * @param error that engine's
     */
    private boolean pullOnClients(ImageName name, List<String> names, String error, String more, String architecture) {
        PullError kind = PullError.of(name.toString(), error);
        boolean mayHelp =
                hasOwnWay || kind == PullError.UNREACHABLE || kind == PullError.FORMAT || kind == PullError.OTHER;
        if (cluster.topology().offline() || !mayHelp) {
            throw MissingImageException.ofPull(name, error, more, architecture);
        }
        List<String> errors = pullOnAll(name, names, "since your Docker cannot");
        if (!errors.isEmpty()) {
            // Where only the clients got an answer, theirs has the remedy.
            boolean isTelling = PullError.of(name.toString(), errors.get(0)) != PullError.UNREACHABLE
                    && (kind == PullError.UNREACHABLE || kind == PullError.OTHER);
            throw isTelling
                    ? MissingImageException.ofPull(
                            name,
                            errors.get(0),
                            lines(Stream.of("That is a client's error. On this host: " + error)),
                            architecture)
                    : MissingImageException.ofPull(
                            name,
                            error,
                            more
                                    + lines(Stream.of("The clients cannot pull it, either: " + errors.get(0))
                                            .filter(any -> hasOwnWay)),
                            architecture);
        }
        return true;
    }

    private static Optional<String> pullOn(Machine client, ImageName name, List<String> names) {
        ExecResult pulled = client.exec(CLIENT_PULL, List.of("docker", "pull", "--quiet", name.toString()));
        return pulled.succeeded() && tag(client, name, names)
                ? Optional.empty()
                : Optional.of(pulled.stderr().strip().replaceFirst("^Error response from daemon: ", ""));
    }

    private static String lines(Stream<String> lines) {
        return lines.map("\n  "::concat).reduce("", String::concat);
    }

    /** False if the client has no such image. */
    private static boolean tag(Machine client, ImageName name, List<String> names) {
        return names.stream()
                .allMatch(other -> client.exec(SHORT, List.of("docker", "tag", name.toString(), other))
                        .succeeded());
    }

    /** As Go names it. */
    private String architecture() {
        return clients.get(0)
                .run(SHORT, "cannot tell its architecture", List.of("dpkg", "--print-architecture"))
                .strip();
    }

    private boolean runs(Image image, String architecture) {
        String own = image.architecture();
        if (own.isEmpty() || own.equals(architecture) || (own + architecture).matches("386amd64|armarm64")) {
            return true;
        }
        String emulator = own.replace("amd64", "x86_64|amd64").replace("arm64", "aarch64|arm64");
        return clients.get(0)
                .exec(SHORT, List.of("sh", "-c", MAY_EMULATE, "sh", emulator))
                .succeeded();
    }

    private void requireArchitecture(ImageName name, Image image, String architecture) {
        if (!runs(image, architecture)) {
            throw new MissingImageException(
                    "which is for the architecture " + image.architecture() + "; the clients have " + architecture
                            + ", and emulate no other",
                    "run docker pull --platform linux/" + architecture + " " + name
                            + ", choose another tag, or build one: docker build --platform linux/" + architecture,
                    false);
        }
        if (!image.architecture().isEmpty() && !image.architecture().equals(architecture)) {
            Notes.add(
                    cluster.timeline(),
                    NoteType.PROVIDED,
                    "The image " + name + " is for " + image.architecture() + ", and the clients have " + architecture
                            + ". If it is emulated, its tasks are slower than in production.");
        }
    }
}
