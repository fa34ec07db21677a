package io.nonet.cli.internal.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.observe.files.internal.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Remembers the values that commands have stored in a cluster, so that the record masks each alike wherever it comes back. */
final class StoredValues {
    private StoredValues() {}

    /** Lends the values to a {@code SecretMask}, and saves those that it adds. They stay beside the cluster's keys, and are deleted with them. */
    static synchronized void lend(ClusterDirectory directory, Consumer<List<String>> mask) throws IOException {
        if (!Files.isDirectory(directory.path())) {
            mask.accept(new ArrayList<>());
            return;
        }
        try (FileChannel lock = OwnerOnly.openForLock(directory.storedValuesLock())) {
            lock.lock();
            Path file = directory.storedValues();
            // No word of a command, and no text file, has this character.
            List<String> before =
                    Files.exists(file) ? List.of(Files.readString(file).split("\0", -1)) : List.of();
            List<String> values = new ArrayList<>(before);
            mask.accept(values);
            if (!values.equals(before)) {
                directory.write(file, String.join("\0", values).getBytes(UTF_8));
            }
        }
    }
}
