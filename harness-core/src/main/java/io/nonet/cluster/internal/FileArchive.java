package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.topology.config.internal.MachineFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarOutputStream;

/** Packs files as a tar stream, which machines unpack at their root folder. */
public final class FileArchive {
    /** The user id and group id of root. */
    public static final int ROOT = 0;

    /** The command with which a machine unpacks the files that it reads as its input. */
    public static final List<String> UNPACK =
            List.of("tar", "--extract", "--preserve-permissions", "--no-overwrite-dir", "--directory=/");

    private static final long MAX_BYTES = 256 << 20;

    private FileArchive() {}

    /**
     * Packs the content of a folder. All files belong to root, and everybody may read and write them.
     *
     * @throws IOException if reading fails, or the folder has more than 256 MB
     */
    public static InputStream ofFolder(Path folder) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarOutputStream tar = new TarOutputStream(bytes);
                Stream<Path> found = Files.walk(folder)) {
            tar.setLongFileMode(TarOutputStream.LONGFILE_POSIX);
            for (Path path : (Iterable<Path>) found.sorted()::iterator) {
                String name = folder.relativize(path).toString().replace('\\', '/');
                boolean isFolder = Files.isDirectory(path);
                if (name.isEmpty() || !(isFolder || Files.isRegularFile(path))) {
                    continue;
                }
                TarEntry entry = new TarEntry(isFolder ? name + "/" : name);
                entry.setMode(isFolder || Files.isExecutable(path) ? 0777 : 0666);
                entry.setSize(isFolder ? 0 : Files.size(path));
                if (bytes.size() + entry.getSize() > MAX_BYTES) {
                    throw new IOException("the folder has more than " + (MAX_BYTES >> 20) + " MB");
                }
                tar.putNextEntry(entry);
                if (!isFolder) {
                    Files.copy(path, tar);
                }
                tar.closeEntry();
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    /**
     * Packs files and folders that only root may read.
     *
     * @param contents by relative path; a path that ends with a slash is a folder, and its content is empty
     */
    public static InputStream ofContents(Map<String, byte[]> contents) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarOutputStream tar = new TarOutputStream(bytes, UTF_8.name())) {
            tar.setLongFileMode(TarOutputStream.LONGFILE_POSIX);
            for (Map.Entry<String, byte[]> file : contents.entrySet()) {
                TarEntry entry = new TarEntry(file.getKey());
                entry.setMode(entry.isDirectory() ? 0700 : 0600);
                entry.setSize(file.getValue().length);
                tar.putNextEntry(entry);
                tar.write(file.getValue());
                tar.closeEntry();
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    /** Packs files that belong to root. */
    public static InputStream of(List<MachineFile> files) throws IOException {
        return of(files, ROOT);
    }

    /**
     * Packs files that belong to one user. A path that ends with a slash is a folder, and gets the oldest time.
     *
     * @param owner the user id, which is also the group id
     */
    public static InputStream of(List<MachineFile> files, int owner) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarOutputStream tar = new TarOutputStream(bytes)) {
            tar.setLongFileMode(TarOutputStream.LONGFILE_POSIX);
            for (MachineFile file : files) {
                byte[] content = file.content().getBytes(UTF_8);
                TarEntry entry = new TarEntry(file.path().substring(1));
                entry.setMode(file.mode());
                entry.setSize(content.length);
                entry.setIds(owner, owner);
                if (entry.isDirectory()) {
                    entry.setModTime(0);
                }
                tar.putNextEntry(entry);
                tar.write(content);
                tar.closeEntry();
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }
}
