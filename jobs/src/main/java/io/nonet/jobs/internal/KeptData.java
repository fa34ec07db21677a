package io.nonet.jobs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.internal.ClusterDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides whether the Consul keys, variables and secrets that a job needs may be written to a cluster. On a long-lived cluster, an existing
 * value is replaced only if the user gives a value that differs from the one they gave last time. Thread-safe.
 */
public final class KeptData {
    /** This is for a test, whose jobs get all that they need anew. */
    public static final KeptData NONE = new KeptData(Optional.empty(), Set.of());

    public static final String KEY = "key ";
    public static final String VARIABLE = "variable ";

    private final Optional<ClusterDirectory> directory;
    private final Set<String> given;

    /** What the user has given, as checksums of the values by those of their names. */
    private final Map<String, String> last = new TreeMap<>();

    private final Set<String> done = ConcurrentHashMap.newKeySet();

    private KeptData(Optional<ClusterDirectory> directory, Set<String> given) {
        this.directory = directory;
        this.given = Set.copyOf(given);
    }

    /** Creates the rules for a cluster that is given no keys or variables. */
    public static KeptData of(ClusterDirectory directory) {
        return of(directory, Set.of(), Set.of());
    }

    /** Takes the paths of the user's own keys and variables. Others are made up. */
    public static KeptData of(ClusterDirectory directory, Set<String> keys, Set<String> variables) {
        Set<String> given = new HashSet<>();
        keys.forEach(path -> given.add(KEY + path));
        variables.forEach(path -> given.add(VARIABLE + path));
        KeptData data = new KeptData(Optional.of(directory), given);
        try {
            if (Files.exists(directory.givenValues())) {
                Files.readAllLines(directory.givenValues())
                        .forEach(line -> data.last.put(line.replaceFirst(" .*", ""), line.replaceFirst(".* ", "")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return data;
    }

    /** Whether the cluster keeps its data. */
    public boolean isKept() {
        return directory.isPresent();
    }

    /** Writes a key or a variable if that is due. */
    public void putValue(String name, String namespace, Object value, BooleanSupplier exists, Runnable write) {
        if (given.contains(name)) {
            putGiven(name + " in " + namespace, value, exists, write);
        } else if (!isKept() || !exists.getAsBoolean()) {
            write.run();
        }
    }

    /** Writes something that only the user can have given, if that is due. */
    public void putGiven(String name, Object value, BooleanSupplier exists, Runnable write) {
        if (!isKept() || !wasGiven(name, value) || !exists.getAsBoolean()) {
            write.run();
            remember(name, value);
        }
    }

    /** Does what many jobs need only for the first that is planned with this object. Each command repeats it, since nodes may be new. */
    public void once(String name, Runnable provide) {
        if (!isKept() || !done.contains(name)) {
            provide.run();
            done.add(name);
        }
    }

    /** Whether this is what {@link #remember} has last got. */
    public synchronized boolean wasGiven(String name, Object value) {
        return checksum(value).equals(last.get(checksum(name)));
    }

    public synchronized void remember(String name, Object value) {
        directory.ifPresent(folder -> {
            last.put(checksum(name), checksum(value));
            folder.write(
                    folder.givenValues(),
                    last.entrySet().stream()
                            .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                            .collect(Collectors.joining())
                            .getBytes(UTF_8));
        });
    }

    private static String checksum(Object value) {
        return UUID.nameUUIDFromBytes(value.toString().getBytes(UTF_8)).toString();
    }
}
