package io.nonet.cluster.internal;

import io.nonet.support.internal.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder that only this user can read. It is removed when it is closed, on Ctrl-C, or by the next launch if this process is killed. */
public final class TemporaryFolder implements AutoCloseable {
    public final Path path;

    private final ShutdownHook hook = new ShutdownHook("remove a temporary folder", this::delete);

    /** @param prefix begins with {@code nonet-} */
    public TemporaryFolder(String prefix) throws IOException {
        path = Files.createTempDirectory(prefix + "-" + Owner.mark() + "-");
        hook.add();
    }

    @Override
    public void close() {
        if (hook.remove()) {
            delete();
        }
    }

    private void delete() {
        try {
            Folders.delete(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
