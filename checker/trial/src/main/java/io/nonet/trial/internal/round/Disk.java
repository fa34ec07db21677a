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
 * The files that an allocation has written, at one moment.
 *
 * @param storages the names of all that it writes to: its disk, its volumes, its container, paths of its client
 * @param files by keys, which stay the same for a replacement, and whether or not a task runs
 * @param cuts where the look ended, in folders with too many files
 * @param hostNames those of its containers, by their tasks
 * @param shells the tasks whose root process is a shell that has children
 * @param unnamedVolumes the paths at which its images declare a volume, and nothing else is mounted
 * @param unused the volumes and the moving disk of each task that has written to none of them
 * @param created the empty folders that tasks have made in their containers
 * @param unnamedByTask the unnamed volumes with their tasks; rounds of earlier releases lack them
 */
public record Disk(
        Allocation allocation,
        Set<String> storages,
        Map<String, File> files,
        List<Cut> cuts,
        Map<String, String> hostNames,
        Set<String> shells,
        Set<String> unnamedVolumes,
        List<Folder> unused,
        List<Folder> created,
        List<Folder> unnamedByTask) {
    public Disk {
        storages = Collections.unmodifiableSet(new TreeSet<>(storages));
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        unused = List.copyOf(unused);
        created = List.copyOf(created);
        unnamedByTask = List.copyOf(unnamedByTask);
        cuts = List.copyOf(cuts);
        hostNames = Collections.unmodifiableMap(new TreeMap<>(hostNames));
        shells = Collections.unmodifiableSet(new TreeSet<>(shells));
        unnamedVolumes = Collections.unmodifiableSet(new TreeSet<>(unnamedVolumes));
    }

    /** A folder, as its task sees it. */
    public record Folder(String task, String path) {}

    /** Where a file lies. */
    public enum Place {
        /** The file is in {@code alloc/data}, which Nomad offers for data. */
        DATA,
        /** The file is in a task's {@code local}. */
        LOCAL,
        /** The file is in a host volume, or anything else that the job file mounts into a task. */
        VOLUME,
        /** The file is in a volume that an image declares, which each container gets anew. */
        UNNAMED_VOLUME,
        /** The file is in a folder of the client that a task of the driver {@code raw_exec} names. */
        HOST_PATH,
        /** Elsewhere in the allocation's folder, or in a container's own file system. */
        OTHER
    }

    /** What was seen of a file. A sign that is missing proves nothing. */
    public enum Sign {
        /** A process has it open or mapped, if only to read it. */
        HELD,
        /** A process has it open for writing. */
        OPEN,
        /** A process writes to it through memory. */
        MAPPED,
        /** A process waits until what it wrote is on the disk. */
        SYNCED,
        /** It is older than its task's process. */
        INHERITED,
        /** It was read since its task started. Linux usually notes only the first read after a write. */
        READ,
        /** It was written since its task started. */
        WRITTEN,
        /** It was written after Nomad had told its task to stop. */
        AT_STOP,
        /** It is no text. */
        BINARY,
        /** Most of its lines have a log level or an HTTP request. */
        LOG,
        /** Most of its lines have a time, and it is no {@link #LOG}. */
        DATED
    }

    /**
     * A file that an instance has written.
     *
     * @param path as its task sees it; for a task without a file system of its own, {@code alloc/…} and {@code local/…} stand for
     *     Nomad's folders
     * @param checksum of its first 64 KiB
     * @param task the one that uses it, or has its storage; else the group's main task. Empty in older rounds
     * @param folder the data folder that it would belong to: its volume, or the highest folder that only the task has filled; empty if
     *     it lies among other things
     */
    public record File(
            String path,
            Place place,
            String storage,
            long size,
            String checksum,
            String task,
            String folder,
            Set<Sign> signs) {
        public File {
            signs = Collections.unmodifiableSet(new TreeSet<>(signs));
        }

        public boolean has(Sign sign) {
            return signs.contains(sign);
        }

        public File with(Sign sign) {
            Set<Sign> more = new TreeSet<>(signs);
            more.add(sign);
            return new File(path, place, storage, size, checksum, task, folder, more);
        }

        /** Whether both are in one data folder, or else in one folder. */
        public boolean liesWith(File other) {
            return storage.equals(other.storage)
                    && folder.equals(other.folder)
                    && (!folder.isEmpty() || parent().equals(other.parent()));
        }

        private String parent() {
            return path.substring(0, path.lastIndexOf('/') + 1);
        }

        /** Whether it ends with its container. */
        public boolean isInContainer() {
            return place == Place.UNNAMED_VOLUME || (place == Place.OTHER && storage.contains(" container "));
        }

        public boolean hasContentOf(File other) {
            return size == other.size && checksum.equals(other.checksum);
        }
    }

    /**
     * The end of a look at a folder. A look goes level by level, and in each by the bytes of the names.
     *
     * @param next the first key that it left out
     */
    public record Cut(Place place, String folder, String next) {
        boolean hides(String key, File file) {
            String[] own = key.split("/", -1);
            String[] first = next.split("/", -1);
            Comparator<String> byBytes = Comparator.comparing(name -> name.getBytes(UTF_8), Arrays::compareUnsigned);
            return file.place() == place
                    && key.startsWith(folder + "/")
                    && (own.length == first.length
                            ? Arrays.compare(own, first, byBytes) >= 0
                            : own.length > first.length);
        }
    }

    public Disk with(Map<String, File> others) {
        return new Disk(
                allocation, storages, others, cuts, hostNames, shells, unnamedVolumes, unused, created, unnamedByTask);
    }

    /** Whether it may have such a file where nobody looked. */
    public boolean mayHide(String key, File file) {
        return !files.containsKey(key) && cuts.stream().anyMatch(cut -> cut.hides(key, file));
    }
}
