package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.files.internal.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A lock that keeps two tests from using the same cluster at the same time: they would heal each other's faults.
 * Released at the latest when its process ends.
 */
public final class SoleUse implements AutoCloseable {
    /** The files that this process has locked. It must not open them again: closing one of them would release the lock. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private SoleUse(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Locks a cluster until this is closed.
     *
     * @param directory of the cluster; must exist
     * @throws EnvironmentUnusableException if a process, which may be this one, has locked it; the message has the process id
     */
    public static SoleUse begin(ClusterDirectory directory) {
        Path file = directory.useLock();
        if (!LOCKED.add(file)) {
            throw inUse(directory, Long.toString(ProcessHandle.current().pid()));
        }
        try {
            FileChannel channel = OwnerOnly.openForLock(file);
            if (channel.tryLock() != null) {
                channel.truncate(0);
                channel.write(ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(UTF_8)));
                return new SoleUse(file, channel);
            }
            channel.close();
            LOCKED.remove(file);
            throw inUse(directory, Files.readString(file).strip());
        } catch (IOException e) {
            LOCKED.remove(file);
            throw EnvironmentUnusableException.unwritable("lock " + file, e);
        }
    }

    private static EnvironmentUnusableException inUse(ClusterDirectory directory, String process) {
        return new EnvironmentUnusableException(
                "Cluster " + directory.path().getFileName() + " is already in use by a test or a command in process "
                        + process + ".",
                "Wait until it has ended, or use another cluster.");
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // The lock ends with the process.
            return;
        }
        LOCKED.remove(file);
    }
}
