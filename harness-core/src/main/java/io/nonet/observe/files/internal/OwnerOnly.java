package io.nonet.observe.files.internal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files and folders that only their owner can access, if the file system supports this. */
public final class OwnerOnly {
    private OwnerOnly() {}

    public static void createFile(Path file) throws IOException {
        Files.createFile(file, permissions(file, "rw-------"));
    }

    /** Creates one folder; its parent must exist. */
    public static void createFolder(Path folder) throws IOException {
        Files.createDirectory(folder, permissions(folder, "rwx------"));
    }

    /** Creates the folder and its missing parents. */
    public static void createFolders(Path folder) throws IOException {
        Files.createDirectories(folder, permissions(folder, "rwx------"));
    }

    /** Writes a file; replaces an existing one. If that fails, as on a full disk, no part of it stays. */
    public static void write(Path file, byte[] content) throws IOException {
        try {
            createFile(file);
        } catch (FileAlreadyExistsException e) {
            Files.delete(file);
            createFile(file);
        }
        fill(file, content);
    }

    /** Writes to a file that the caller has just created, and deletes it if that fails. */
    public static void fill(Path created, byte[] content) throws IOException {
        try {
            Files.write(created, content);
        } catch (IOException e) {
            Files.deleteIfExists(created);
            throw e;
        }
    }

    /**
     * Replaces a file atomically, by way of a temporary file beside it.
     *
     * @param suffix what the name of the temporary file adds to the file's name
     */
    public static void replace(Path file, String suffix, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + suffix);
        write(temporary, content);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Opens a lock file; creates it if it does not exist. */
    public static FileChannel openForLock(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                permissions(file, "rw-------"));
    }

    private static FileAttribute<?>[] permissions(Path path, String permissions) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}
