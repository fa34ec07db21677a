package io.nonet.trial.internal.round;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.nomad.Allocation;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What an instance has written, at one moment.
 *
 * @param storages the names of all that it writes to: its disk, its volumes, its container, paths of its client
 * @param files by their paths
 * @param cuts where the look ended, in folders with too many files
 */
public record Disk(Allocation allocation, Set<String> storages, Map<String, File> files, List<Cut> cuts) {
    public Disk {
        storages = Collections.unmodifiableSet(new TreeSet<>(storages));
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        cuts = List.copyOf(cuts);
    }

    /** Where a file lies. */
    public enum Place {
        /** In {@code alloc/data}, which Nomad offers for data. */
        DATA,
        /** In a task's {@code local}. */
        LOCAL,
        /** In a host volume, or anything else that the job file mounts into a task. */
        VOLUME,
        /** In a volume that an image declares, which each container gets anew. */
        UNNAMED_VOLUME,
        /** In a folder of the client that a task of the driver {@code raw_exec} names. */
        HOST_PATH,
        /** Elsewhere in the allocation's folder, or in a container's own file system. */
        OTHER
    }

    /**
     * A file that an instance has written.
     *
     * @param checksum of its first 64 KiB
     */
    public record File(String path, Place place, String storage, long size, String checksum) {
        public boolean hasContentOf(File other) {
            return size == other.size && checksum.equals(other.checksum);
        }
    }

    /**
     * The end of a look at a folder. A look goes level by level, and in each by the bytes of the names.
     *
     * @param next the first path that it left out
     */
    public record Cut(Place place, String folder, String next) {
        boolean hides(File file) {
            String path = file.path();
            String[] own = path.split("/", -1);
            String[] first = next.split("/", -1);
            Comparator<String> byBytes = Comparator.comparing(name -> name.getBytes(UTF_8), Arrays::compareUnsigned);
            return file.place() == place
                    && path.startsWith(folder + "/")
                    && (own.length == first.length
                            ? Arrays.compare(own, first, byBytes) >= 0
                            : own.length > first.length);
        }
    }

    /** Whether it may have such a file where nobody looked. */
    public boolean mayHide(File file) {
        return !files.containsKey(file.path()) && cuts.stream().anyMatch(cut -> cut.hides(file));
    }
}
