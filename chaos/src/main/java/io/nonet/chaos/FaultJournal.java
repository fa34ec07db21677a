package io.nonet.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.nonet.cluster.ClusterDirectory;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.FileErrors;
import io.nonet.observe.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file with the active faults of a cluster, in the order of their injection. It is in the cluster's folder, so all processes that
 * work on the cluster see the same faults.
 *
 * <p>A fault is added before it is injected, and removed once it is healed. So the faults of a process that was killed are still known.
 */
record FaultJournal(ClusterDirectory directory) {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .build();
    private static final TypeReference<List<ActiveFault>> FAULTS = new TypeReference<>() {};
    /** Threads of one process need their own lock: they cannot wait for a lock on a file, but get an exception. */
    private static final Object PROCESS_LOCK = new Object();

    /** The active faults, oldest first; empty if nothing was ever injected. */
    List<ActiveFault> read() {
        try {
            List<@Nullable ActiveFault> faults = MAPPER.readValue(Files.readString(directory.faults()), FAULTS);
            if (faults == null || faults.contains(null)) {
                throw damaged("null", null);
            }
            return List.copyOf(faults);
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (JsonProcessingException e) {
            throw damaged(FileErrors.reason(e), e);
        } catch (CharacterCodingException e) {
            throw damaged("not UTF-8", e);
        } catch (IOException e) {
            throw unusable("read", directory.faults(), e);
        }
    }

    private EnvironmentUnusableException damaged(String found, @Nullable Exception cause) {
        return new EnvironmentUnusableException(
                directory.faults() + " is not a valid list of faults: " + found,
                "Delete the file, then run nonet heal, which removes all faults.",
                cause);
    }

    void write(List<ActiveFault> faults) {
        directory.write(
                directory.faults(), MAPPER.valueToTree(faults).toPrettyString().getBytes(UTF_8));
    }

    /** The entry of a fault; empty if it was healed. */
    Optional<ActiveFault> find(ActiveFault fault) {
        return read().stream().filter(known -> isSame(known, fault)).findFirst();
    }

    /** The id is not enough: if the cluster was removed and launched again, ids begin at {@code f1} again. */
    private static boolean isSame(ActiveFault one, ActiveFault other) {
        return one.id().equals(other.id()) && one.since().equals(other.since());
    }

    /** Adds a fault with a new id. Call it only within {@link #locked}. */
    ActiveFault add(Fault fault, Instant since) {
        ActiveFault added = new ActiveFault("f" + nextNumber(), fault, since, Optional.empty());
        write(Stream.concat(read().stream(), Stream.of(added)).toList());
        return added;
    }

    /** Call it only within {@link #locked}. */
    void remove(String id) {
        write(read().stream().filter(fault -> !fault.id().equals(id)).toList());
    }

    /** Adds to a fault how its effect was verified. */
    void saveProof(ActiveFault fault, String proof) {
        locked(() -> {
            write(read().stream()
                    .map(known -> isSame(known, fault)
                            ? new ActiveFault(known.id(), known.fault(), known.since(), Optional.of(proof))
                            : known)
                    .toList());
            return proof;
        });
    }

    /**
     * A number that no fault of this cluster had before. Call it only within {@link #locked}. If the file with the last number is
     * damaged, for example by a full disk, the number is only different from those of active faults.
     */
    int nextNumber() {
        Path file = directory.lastFault();
        int highestActive = read().stream()
                .map(ActiveFault::id)
                .filter(id -> id.matches("f\\d{1,9}"))
                .mapToInt(id -> Integer.parseInt(id.substring(1)))
                .max()
                .orElse(0);
        int next = Math.max(lastNumber(file), highestActive) + 1;
        directory.write(file, Integer.toString(next).getBytes(UTF_8));
        return next;
    }

    private static int lastNumber(Path file) {
        try {
            return Integer.parseInt(Files.readString(file).strip());
        } catch (NoSuchFileException | NumberFormatException | CharacterCodingException e) {
            return 0;
        } catch (IOException e) {
            throw unusable("read", file, e);
        }
    }

    /**
     * Runs a change while no other thread or process changes faults. The change is completed even if this thread is interrupted, as
     * happens to a test that takes too long. It runs on another thread, because an interrupted one can neither lock a file nor wait for
     * a machine.
     */
    <T> T locked(Supplier<T> change) {
        Path file = directory.faultsLock();
        return Waiting.uninterruptibly(() -> {
            synchronized (PROCESS_LOCK) {
                try (FileChannel channel = OwnerOnly.openForLock(file)) {
                    // Closing the file releases its lock.
                    channel.lock();
                    return change.get();
                } catch (NoSuchFileException e) {
                    throw new EnvironmentUnusableException(
                            "The cluster was removed meanwhile: there is no folder " + directory.path() + ".",
                            "Launch it again with nonet up.",
                            e);
                } catch (IOException e) {
                    throw unusable("lock", file, e);
                }
            }
        });
    }

    private static EnvironmentUnusableException unusable(String verb, Path file, IOException cause) {
        return EnvironmentUnusableException.unwritable(verb + " " + file, cause);
    }
}
