package io.nonet.chaos.internal.fault;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NodeFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.link.LinkFault;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
    private static final TypeReference<List<ActiveFault>> FAULTS = new TypeReference<>() {};
    /** Threads of one process need their own lock: they cannot wait for a lock on a file, but get an exception. */
    private static final Object PROCESS_LOCK = new Object();

    private static final Object LIST_LOCK = new Object();

    /** The byte of the lock file that stands for all traffic. Each node has one after it. */
    private static final long TRAFFIC = 0;

    /** The active faults, oldest first; empty if nothing was ever injected. */
    List<ActiveFault> read() {
        try {
            List<@Nullable ActiveFault> faults =
                    FaultJson.MAPPER.readValue(Files.readString(directory.faults()), FAULTS);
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
                directory.faults(),
                FaultJson.MAPPER.valueToTree(faults).toPrettyString().getBytes(UTF_8));
    }

    /** The entry of a fault; empty if it was healed. */
    Optional<ActiveFault> find(ActiveFault fault) {
        return read().stream().filter(known -> isSame(known, fault)).findFirst();
    }

    /** The id is not enough: if the cluster was removed and launched again, ids begin at {@code f1} again. */
    private static boolean isSame(ActiveFault one, ActiveFault other) {
        return one.id().equals(other.id()) && one.since().equals(other.since());
    }

    /** Adds a fault with a new id. Call it only within {@link #locked} or {@link #lockedFor}. */
    ActiveFault add(Fault fault, Instant since) {
        return edit(() -> {
            ActiveFault added = new ActiveFault("f" + nextNumber(), fault, since, Optional.empty());
            write(Stream.concat(read().stream(), Stream.of(added)).toList());
            return added;
        });
    }

    /** Call it only within {@link #locked} or {@link #lockedFor}. */
    void remove(String id) {
        edit(() -> {
            write(read().stream().filter(fault -> !fault.id().equals(id)).toList());
            return id;
        });
    }

    /** Adds to a fault how its effect was verified. */
    void saveProof(ActiveFault fault, String proof) {
        lockedFor(
                List.of(fault.fault()),
                () -> edit(() -> {
                    write(read().stream()
                            .map(known -> isSame(known, fault)
                                    ? new ActiveFault(known.id(), known.fault(), known.since(), Optional.of(proof))
                                    : known)
                            .toList());
                    return proof;
                }));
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
        return change(FileChannel::lock, change);
    }

    /**
     * Like {@link #locked}, but other processes may meanwhile change faults that have nothing to do with these. So an agent that takes a
     * minute to stop delays no fault of another node.
     */
    <T> T lockedFor(List<Fault> faults, Supplier<T> change) {
        // All processes lock in the same order, so none waits for one that waits for it.
        SortedMap<Long, Boolean> isShared = new TreeMap<>();
        for (Fault fault : faults) {
            if (fault instanceof NodeFault onNode) {
                isShared.put(TRAFFIC + 1 + Integer.toUnsignedLong(onNode.node().hashCode()), false);
            } else {
                isShared.put(TRAFFIC, false);
            }
            if (fault instanceof MachineFault) {
                // A machine that starts gets the rules of all faults of traffic.
                isShared.putIfAbsent(TRAFFIC, true);
            }
        }
        return change(
                channel -> {
                    for (Map.Entry<Long, Boolean> part : isShared.entrySet()) {
                        channel.lock(part.getKey(), 1, part.getValue());
                    }
                },
                change);
    }

    private <T> T change(Locking locking, Supplier<T> change) {
        return Waiting.uninterruptibly(() -> {
            synchronized (PROCESS_LOCK) {
                return holding(directory.faultsLock(), locking, change);
            }
        });
    }

    private <T> T edit(Supplier<T> edit) {
        synchronized (LIST_LOCK) {
            return holding(directory.faultListLock(), FileChannel::lock, edit);
        }
    }

    private interface Locking {
        void lock(FileChannel channel) throws IOException;
    }

    private <T> T holding(Path file, Locking locking, Supplier<T> work) {
        try (FileChannel channel = OwnerOnly.openForLock(file)) {
            // Closing the file releases its locks.
            locking.lock(channel);
            return work.get();
        } catch (NoSuchFileException e) {
            throw new EnvironmentUnusableException(
                    "The cluster was removed meanwhile: there is no folder " + directory.path() + ".",
                    "Launch it again with nonet up.",
                    e);
        } catch (IOException e) {
            throw unusable("lock", file, e);
        }
    }

    private static EnvironmentUnusableException unusable(String verb, Path file, IOException cause) {
        return EnvironmentUnusableException.unwritable(verb + " " + file, cause);
    }

    /** The fault that keeps a Nomad client from starting: it waits for its Consul agent and its Docker engine. */
    Optional<ActiveFault> blockerOfNomad(NodeSpec node) {
        return read().stream()
                .filter(other -> node.is(Role.NOMAD_CLIENT)
                        && other.fault() instanceof ProcessFault process
                        && process.node().equals(node.name())
                        && (process.service() == Service.CONSUL || process.service() == Service.DOCKERD))
                .findFirst();
    }

    /** The active network faults by id, oldest first, in a new map. */
    Map<String, LinkFault> linkFaults() {
        Map<String, LinkFault> faults = new LinkedHashMap<>();
        for (ActiveFault active : read()) {
            active.fault().linkFault().ifPresent(links -> faults.put(active.id(), links));
        }
        return faults;
    }
}
