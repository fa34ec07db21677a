package io.nonet.docker.internal;

import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Gets an image of this host to the Docker engines of machines: from the {@link ImageStore}, or as a copy for each. */
public final class ImageTransfer {
    private static final Duration SHORT = Duration.ofSeconds(60);
    private static final int BUFFER = 1 << 16;

    /**
     * The id of a copy differs from the host's if only one of the engines uses containerd's image store. So a machine has a file for each
     * of the host's ids, with that of its copy.
     */
    private static final String COPIES = "/var/lib/nonet-images/";

    private static final String TAG = """
            copy=$(cat "$1" 2>/dev/null) && shift && for name; do docker tag "$copy" "$name" || exit; done
            """;

    private static final String LOAD = """
            set -o pipefail
            printed=$(tar --create --blocking-factor 128 --directory "$1" . | docker load --quiet) || exit
            copy=$(docker image inspect --format '{{.Id}}' "${printed##* }") || exit
            mkdir -p "${2%/*}" && echo "$copy" >"$2"
            """;

    /**
     * An engine reads its folders only when it starts. So it loads the store's image, whose layers are placeholders, and then each of these
     * becomes a link to the real layer. The image gets its names only after that. Safe to repeat, wherever it was ended.
     */
    private static final String LINK = """
            set -eo pipefail
            note=$2
            mkdir -p "${note%/*}" && exec 9<"${note%/*}" && flock 9
            printed=$(docker load --quiet --input "$1")
            copy=${printed##* }
            layers=$(docker image inspect --format '{{index .GraphDriver.Data "UpperDir"}}:{{index .GraphDriver.Data "LowerDir"}}' "$copy")
            for layer in ${layers//:/ }; do
                [[ $layer = /* && ! -L $layer ]] || continue
                [ ! -d "$layer" ] || mv "$layer" "$layer.placeholder"
                ln -s "$(<"$layer.placeholder/layer")" "$layer"
            done
            echo "$copy" >"$note"
            for name in "${@:3}"; do docker tag "$copy" "$name"; done
            """;

    private final HostImages host;
    private final HostImages.Image image;
    private final List<String> names;
    private final String note;
    private final String folder;

    /** Creates a transfer for copies that get these names, each with a tag. */
    public ImageTransfer(HostImages host, HostImages.Image image, List<String> names) {
        this.host = host;
        this.image = image;
        this.names = List.copyOf(names);
        this.note = COPIES + image.key();
        this.folder = "/var/tmp/nonet-image-" + image.key();
    }

    /** Gives the names to the copy that a machine has from before; false if it has none. */
    public boolean nameCopy(Machine machine) {
        return machine.exec(SHORT, naming()).succeeded();
    }

    private List<String> naming() {
        List<String> command = new ArrayList<>(List.of("sh", "-c", TAG, "sh", note));
        command.addAll(names);
        return command;
    }

    /**
     * Returns once these machines run the image from the store.
     *
     * @param machines that have {@linkplain StoreVolume#mountedBy mounted it}
     * @param progress is told each advance in words
     * @throws MachineException if the store or a machine fails
     * @throws ExportException if the host's engine does
     */
    public void shareWith(List<Machine> machines, Consumer<String> progress) {
        List<String> command = new ArrayList<>(
                List.of("bash", "-c", LINK, "bash", ImageStore.provide(host, image, machines, progress), note));
        command.addAll(names);
        Parallel.forEach(
                machines, machine -> machine.run(SHORT, "cannot use the stored image " + names.get(0), command));
    }

    /**
     * Returns once all machines have a copy. The image is read once, and goes to all of them at the same time. One that fails does not keep
     * the others from getting it.
     *
     * @param progress is told each advance in words
     * @throws MachineException if a machine did not get it
     * @throws ExportException if that is due to the host's engine
     */
    public void copyTo(List<Machine> machines, Consumer<String> progress) {
        CompletableFuture<Long> sent = new CompletableFuture<>();
        List<Pipe> pipes = machines.stream().map(any -> pipe()).toList();
        List<Runnable> tasks = new ArrayList<>();
        tasks.add(() -> send(pipes, sent, progress));
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get(i);
            Pipe pipe = pipes.get(i);
            tasks.add(() -> receive(machine, pipe, sent));
        }
        Parallel.run(tasks);
    }

    private static Pipe pipe() {
        try {
            return Pipe.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void send(List<Pipe> pipes, CompletableFuture<Long> sent, Consumer<String> progress) {
        List<Pipe> open = new ArrayList<>(pipes);
        try {
            AtomicLong total = new AtomicLong();
            host.save(image, progress, archive -> {
                byte[] buffer = new byte[BUFFER];
                while (!open.isEmpty()) {
                    int count = archive.readNBytes(buffer, 0, BUFFER);
                    if (count == 0) {
                        break;
                    }
                    open.removeIf(pipe -> !write(pipe, ByteBuffer.wrap(buffer, 0, count)));
                    total.addAndGet(count);
                }
            });
            progress.accept("the clients unpack " + ImageArchive.megabytes(total.get()));
            sent.complete(total.get());
        } catch (RuntimeException e) {
            sent.completeExceptionally(e);
        } finally {
            pipes.forEach(ImageTransfer::end);
        }
    }

    /** False if its reader has stopped. */
    private static boolean write(Pipe pipe, ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                pipe.sink().write(bytes);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void end(Pipe pipe) {
        try {
            pipe.sink().close();
        } catch (IOException expected) {
            // Its reader has stopped.
        }
    }

    private void receive(Machine machine, Pipe pipe, CompletableFuture<Long> sent) {
        try {
            try (InputStream archive = new BufferedInputStream(Channels.newInputStream(pipe.source()), BUFFER)) {
                machine.unpack(archive, folder);
            } catch (IOException | MachineException e) {
                // An archive that ends early is not the machine's fault.
                if (!sent.isCompletedExceptionally()) {
                    throw new MachineException(
                            machine.node().name(),
                            "cannot receive the image " + names.get(0) + ": " + e.getMessage(),
                            e);
                }
            }
            // Parallel throws the cause of what this throws.
            long bytes = sent.join();
            ImageArchive.requireLayers(folder, command -> machine.exec(SHORT, command));
            String problem = "cannot load the image " + names.get(0);
            Duration limit = ImageArchive.timeToUnpack(Math.max(bytes, image.bytes()));
            machine.run(limit, problem, List.of("bash", "-c", LOAD, "bash", folder, note));
            machine.run(SHORT, problem, naming());
        } finally {
            removeFolder(machine);
        }
    }

    private void removeFolder(Machine machine) {
        try {
            machine.exec(SHORT, List.of("rm", "-rf", folder));
        } catch (MachineException expected) {
            // The machine is down. The next transfer of this image takes the same folder.
        }
    }
}
