package io.nonet.stream.internal;

import io.nonet.support.internal.Resources;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/** Starts {@code streams.pl} on a machine, and connects this process to the script's input and output. */
public interface Transport {
    /** The command that runs the script. Its arguments follow. */
    List<String> COMMAND = List.of("perl", "-e", Resources.text(Transport.class, "streams.pl"));

    /** Runs the script with these arguments, and waits for its first answer until the limit. */
    Session open(List<String> arguments, Duration limit) throws IOException;

    /** Whether the script outlives a session, so that its commands and connections go on in the next one. */
    default boolean resumes() {
        return false;
    }

    /** The pause between two pings, which measure the {@link Latency} and keep proxies from ending an idle session. */
    default Duration pingInterval() {
        return Duration.ofMillis(500);
    }

    /**
     * One connection to the script.
     *
     * @param confirmed how many frames the script had received before it; negative if the script is gone, as after a reboot
     * @param end ends the session without blocking, and any read or write with it
     */
    record Session(DataInputStream in, DataOutputStream out, int confirmed, Runnable end) {
        private static final int BUFFER = 64 << 10;

        /** Waits for the script's first answer. */
        public static Session begin(InputStream in, OutputStream out, Runnable end) throws IOException {
            DataInputStream frames = new DataInputStream(new BufferedInputStream(in, BUFFER));
            return new Session(
                    frames, new DataOutputStream(new BufferedOutputStream(out, BUFFER)), frames.readInt(), end);
        }
    }
}
