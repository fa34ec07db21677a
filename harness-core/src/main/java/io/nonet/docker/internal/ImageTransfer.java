package io.nonet.docker.internal;

import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Parallel;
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
import java.util.function.Consumer;

/** Copies an image of this host to the Docker engines of machines. It is read once, and goes to all of them at the same time. */
public final class ImageTransfer {
    private static final Duration SHORT = Duration.ofSeconds(60);
    /** A machine that loads less is taken to hang. */
    private static final long BYTES_PER_SECOND = 1_000_000;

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
            mkdir -p "${2%/*}" && echo "${printed##* }" >"$2"
            """;

    private final HostImages host;
    private final HostImages.Image image;
    private final List<String> names;
    private final String note;
    private final String folder;

    /** For copies that get these names, each with a tag. */
    public ImageTransfer(HostImages host, HostImages.Image image, List<String> names) {
        this.host = host;
        this.image = image;
        this.names = List.copyOf(names);
        String id = image.id().substring(image.id().indexOf(':') + 1);
        this.note = COPIES + id;
        this.folder = "/var/tmp/nonet-image-" + id;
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
     * Returns once all machines have the image. One that fails does not keep the others from getting it.
     *
     * @param progress is told each advance in words
     * @throws MachineException if a machine did not get it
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
            progress.accept("your engine prepares the archive");
            host.save(image, archive -> {
                byte[] buffer = new byte[BUFFER];
                long total = 0;
                while (!open.isEmpty()) {
                    int count = archive.readNBytes(buffer, 0, BUFFER);
                    if (count == 0) {
                        break;
                    }
                    open.removeIf(pipe -> !write(pipe, ByteBuffer.wrap(buffer, 0, count)));
                    total += count;
                    progress.accept(HostImages.megabytes(total) + " sent");
                }
                progress.accept("the clients unpack " + HostImages.megabytes(total));
                sent.complete(total);
            });
        } catch (IOException | RuntimeException e) {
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
            long bytes = sent.exceptionally(e -> -1L).join();
            if (bytes < 0) {
                Throwable cause = sent.handle((any, e) -> e).join();
                throw new MachineException(
                        machine.node().name(),
                        "cannot get the image " + names.get(0) + " from your engine: " + cause.getMessage(),
                        cause);
            }
            String problem = "cannot load the image " + names.get(0);
            Duration limit = SHORT.multipliedBy(5).plusSeconds(Math.max(bytes, image.bytes()) / BYTES_PER_SECOND);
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
