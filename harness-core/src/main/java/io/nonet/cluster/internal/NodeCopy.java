package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFile.ForeignFileException;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.tools.tar.TarConstants;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarInputStream;
import org.apache.tools.tar.TarOutputStream;

/**
 * Copies files and folders to and from a node that is up, as {@code cp -r} does: into the target if that is a folder, else under the
 * target's name. All methods throw a {@code MachineException} if the node fails.
 */
public final class NodeCopy {
    private static final long MOST_BYTES = 2L << 30;
    private static final int CHUNK_BYTES = 8 << 20;
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Has the copy, the target and the name as arguments. A rename never shows half a file, and also replaces a running program. */
    private static final String PUT = """
            set -e
            to=$2
            case $to in */) mkdir -p "$to" ;; esac
            [ ! -d "$to" ] || to=$to/$3
            mkdir -p "$(dirname "$to")"
            if [ -d "$1" ]; then cp -aT "$1" "$to"; else cp -a "$1" "$to.nonet-part" && mv -T "$to.nonet-part" "$to"; fi
            """;

    /** From the highest bit of a mode to the lowest. */
    private static final List<PosixFilePermission> ALL = List.of(PosixFilePermission.values());

    private final Machine machine;

    private NodeCopy(Machine machine) {
        this.machine = machine;
    }

    public static NodeCopy on(Machines machines, NodeSpec node) {
        return new NodeCopy(machines.of(node));
    }

    /**
     * Copies to the node. The files keep their modes, and belong to root. Links are followed.
     *
     * @param to an absolute path; missing folders are created, also the last if it ends with a slash
     * @throws IOException if the source cannot be read, or has more than 2 GiB
     */
    public void upload(Path from, String to) throws IOException {
        Path archive = Files.createTempFile("nonet-copy-", ".tar");
        String arrived = temporary();
        try {
            pack(from.toRealPath(), archive);
            run("cannot make a folder", "mkdir -m 700 \"$1\"", arrived);
            try (InputStream stream = Files.newInputStream(archive)) {
                machine.unpack(stream, arrived);
            }
            String name = String.valueOf(from.toAbsolutePath().normalize().getFileName());
            run("cannot write " + to, PUT, arrived + "/copy", to, name);
        } finally {
            Files.delete(archive);
            remove(arrived);
        }
    }

    private static void pack(Path source, Path archive) throws IOException {
        long bytes = 0;
        try (TarOutputStream tar = new TarOutputStream(Files.newOutputStream(archive), UTF_8.name());
                Stream<Path> found = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
            tar.setLongFileMode(TarOutputStream.LONGFILE_POSIX);
            for (Path path : (Iterable<Path>) found::iterator) {
                boolean isFolder = Files.isDirectory(path);
                if (!isFolder && !Files.isRegularFile(path)) {
                    throw new IOException(path + " is neither a file nor a folder");
                }
                TarEntry entry = new TarEntry(Path.of("copy").resolve(source.relativize(path)) + (isFolder ? "/" : ""));
                entry.setMode(Files.getPosixFilePermissions(path).stream()
                        .mapToInt(permission -> 0400 >> ALL.indexOf(permission))
                        .sum());
                entry.setSize(isFolder ? 0 : Files.size(path));
                bytes += entry.getSize();
                if (bytes > MOST_BYTES) {
                    throw new IOException("it has more than 2 GiB");
                }
                tar.putNextEntry(entry);
                if (!isFolder) {
                    Files.copy(path, tar);
                }
                tar.closeEntry();
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Copies from the node. Only you can read the copies, since a node has keys. It follows a link at this path, and none below it.
     *
     * @param from an absolute path
     * @return what was left out, since it is neither a file nor a folder
     * @throws NoSuchFileException if the node has nothing there
     * @throws IOException if the target cannot be written, or the source has more than 2 GiB; or if it would change a file that is no
     *     unedited copy, and then nothing is written
     */
    public List<String> download(String from, Path to) throws IOException {
        return download(from, to, false);
    }

    /**
     * Copies a file or folder from the node to the host.
     *
     * @param force whether to replace the user's files, too
     */
    public List<String> download(String from, Path to, boolean force) throws IOException {
        if (!machine.exec(LIMIT, List.of("test", "-e", from)).succeeded()) {
            throw new NoSuchFileException(machine.node().name() + ":" + from);
        }
        Path name = Path.of(from).normalize().getFileName();
        Path target = Files.isDirectory(to) && name != null ? to.resolve(name) : to;
        Path archive = Files.createTempFile("nonet-copy-", ".tar");
        String packed = temporary();
        try {
            // Exit code 1 says that a file has changed meanwhile, as logs do.
            long bytes = Long.parseLong(run("cannot read " + from, """
                            umask 077
                            real=$(realpath "$2")
                            [ "$(du -sxb "$real" | cut -f 1)" -le $3 ] || { echo -1; exit; }
                            tar -c --one-file-system --hard-dereference -f "$1" -C "$(dirname "$real")" "./${real##*/}" || [ $? = 1 ] || exit
                            stat -c %s "$1"
                            """, packed, from, Long.toString(MOST_BYTES))
                    .strip());
            if (bytes < 0) {
                throw new IOException("it has more than 2 GiB");
            }
            try (OutputStream out = Files.newOutputStream(archive)) {
                for (long chunk = 0; chunk * CHUNK_BYTES < bytes; chunk++) {
                    String script =
                            "dd if=\"$1\" bs=" + CHUNK_BYTES + " skip=" + chunk + " count=1 status=none | base64 -w 0";
                    out.write(Base64.getDecoder().decode(run("cannot read " + from, script, packed)));
                }
            }
            return unpack(archive, target, force);
        } finally {
            Files.delete(archive);
            remove(packed);
        }
    }

    /** Checks all places before it writes to the first. A file of the user that has the same content stays untouched. */
    public static List<String> unpack(Path archive, Path target, boolean force) throws IOException {
        Set<Path> equal = new HashSet<>();
        forEachEntry(archive, target, (entry, content, path) -> {
            if (entry.isDirectory()) {
                if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(path)) {
                    throw new ForeignFileException(path);
                }
            } else if (!force && !OutputFile.isFreeForCopy(path)) {
                if (!hasContent(path, content)) {
                    throw new ForeignFileException(path);
                }
                equal.add(path);
            }
        });
        return forEachEntry(archive, target, (entry, content, path) -> {
            if (entry.isDirectory()) {
                OwnerOnly.createFolders(path);
            } else if (!equal.contains(path)) {
                write(content, path, (entry.getMode() & 0100) != 0);
            }
        });
    }

    private interface EntryAction {
        void run(TarEntry entry, InputStream content, Path path) throws IOException;
    }

    /**
     * Gives the archive's first entry the target's path. Tasks write to a node, so no name in it is trusted.
     *
     * @return the names that were left out
     */
    private static List<String> forEachEntry(Path archive, Path target, EntryAction action) throws IOException {
        List<String> leftOut = new ArrayList<>();
        Path root = target.toAbsolutePath().normalize();
        try (TarInputStream tar = new TarInputStream(Files.newInputStream(archive), UTF_8.name())) {
            Path first = null;
            for (TarEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path name = Path.of("/", entry.getName()).normalize();
                first = first == null ? name : first;
                if (!name.startsWith(first)
                        || (entry.getLinkFlag() != TarConstants.LF_NORMAL && !entry.isDirectory())) {
                    leftOut.add(entry.getName().replaceFirst("^\\./", ""));
                } else {
                    action.run(entry, tar, root.resolve(first.relativize(name)).normalize());
                }
            }
        }
        return leftOut;
    }

    private static boolean hasContent(Path file, InputStream content) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream own = Files.newInputStream(file)) {
            byte[] chunk;
            do {
                chunk = content.readNBytes(CHUNK_BYTES);
                if (!Arrays.equals(chunk, own.readNBytes(CHUNK_BYTES))) {
                    return false;
                }
            } while (chunk.length > 0);
            return true;
        }
    }

    private static void write(InputStream content, Path file, boolean isExecutable) throws IOException {
        Path part = Files.createTempFile(file.resolveSibling(".").normalize(), ".nonet-", ".part");
        try {
            try (OutputStream out = Files.newOutputStream(part)) {
                content.transferTo(out);
            }
            if (isExecutable) {
                Files.setPosixFilePermissions(part, PosixFilePermissions.fromString("rwx------"));
            }
            OutputFile.markCopy(part);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    public static String temporary() {
        return "/var/tmp/nonet-" + UUID.randomUUID();
    }

    public void remove(String path) {
        if (machine.isUp()) {
            machine.exec(LIMIT, List.of("rm", "-rf", path));
        }
    }

    private String run(String problem, String script, String... arguments) {
        return machine.run(
                LIMIT,
                problem,
                Stream.concat(Stream.of("sh", "-c", script, "sh"), Stream.of(arguments))
                        .toList());
    }
}
