package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process that launched a cluster. Its start time tells it apart from later processes with the same id.
 *
 * @param startedMillis start time in milliseconds since the epoch; 0 if unknown
 */
public record Owner(String host, long process, long startedMillis) {
    private static final Pattern MARK = Pattern.compile("([0-9a-f]{12})_(\\d{1,18})_(\\d{1,18})");

    public Owner {
        requireNonNull(host, "host");
    }

    public static Owner current() {
        return of(ProcessHandle.current());
    }

    /** Parses the format of {@link #toString()}; empty for anything else. */
    public static Optional<Owner> parse(String text) {
        String[] parts = text.split("/", -1);
        try {
            return parts.length == 3
                    ? Optional.of(new Owner(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2])))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Whether the process is still running; a process on another host counts as running, because this cannot be checked. */
    public boolean isAlive() {
        return !isOnThisHost()
                || (ProcessHandle.of(process)
                                .map(Owner::of)
                                .filter(this::hasSameStart)
                                .isPresent()
                        && !isZombie());
    }

    boolean isOnThisHost() {
        return host.equals(localHost());
    }

    /** A word for a label or a file's name, by which a later process {@linkplain #hasEnded can tell} that this one has left it behind. */
    public static String mark() {
        return ThisProcess.SCOPE + "_" + ThisProcess.OWNER.process + "_" + ThisProcess.OWNER.startedMillis;
    }

    /** Whether a text has the {@link #mark} of a process that has certainly ended; never for another user, container or computer. */
    public static boolean hasEnded(String text) {
        Matcher mark = MARK.matcher(text);
        return mark.find()
                && mark.group(1).equals(ThisProcess.SCOPE)
                && !new Owner(localHost(), Long.parseLong(mark.group(2)), Long.parseLong(mark.group(3))).isAlive();
    }

    /** Whether a text has the {@link #mark} of a process that this one cannot see: of another user, container or computer. */
    public static boolean isElsewhere(String text) {
        Matcher mark = MARK.matcher(text);
        return mark.find() && !mark.group(1).equals(ThisProcess.SCOPE);
    }

    /** Returns this owner as its {@link #mark} shows it: a container may have the name of this host, and other processes. */
    public Owner withMark(String mark) {
        return isOnThisHost() && isElsewhere(mark)
                ? new Owner(host + " (another container or user)", process, startedMillis)
                : this;
    }

    private static final class ThisProcess {
        static final Owner OWNER = current();

        /** This text is equal for all processes that can see each other. A container or a WSL distribution may have its host's name. */
        static final String SCOPE = scope();

        private static String scope() {
            String scope = OWNER.host + "/" + System.getProperty("user.name");
            try {
                scope += "/" + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
                scope += "/" + Files.readString(Path.of("/etc/machine-id"));
            } catch (IOException expected) {
                // Only Linux has them.
            }
            String hash = UUID.nameUUIDFromBytes(scope.getBytes(UTF_8)).toString();
            return hash.substring(hash.lastIndexOf('-') + 1);
        }
    }

    /**
     * Linux counts a start from the boot, whose time moves by whole seconds when the clock is set. So only the fraction of a second is
     * reliable. One in a hundred later processes with this id has it, too, which only delays a clean-up.
     */
    private boolean hasSameStart(Owner other) {
        return (startedMillis - other.startedMillis) % 1000 == 0;
    }

    /** Whether the process is a zombie: it was killed, but its parent has not read its exit code yet. */
    private boolean isZombie() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process), "stat"));
            // The state follows the name, which is in parentheses and may contain any character.
            return stat.startsWith("Z", stat.lastIndexOf(')') + 2);
        } catch (IOException e) {
            return false;
        }
    }

    private static Owner of(ProcessHandle handle) {
        long started = handle.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        return new Owner(localHost(), handle.pid(), started);
    }

    private static String localHost() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    @Override
    public String toString() {
        return host + "/" + process + "/" + startedMillis;
    }
}
