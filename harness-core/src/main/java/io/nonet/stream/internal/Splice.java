package io.nonet.stream.internal;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;

/** Carries a connection of this process on over a stream. */
public final class Splice {
    /** For the last words of a peer that has stopped reading. */
    private static final Duration TO_ANSWER = Duration.ofSeconds(1);

    private Splice() {}

    /**
     * Copies in both directions, and returns when both have ended. It closes the stream, but not the socket.
     *
     * @param awaitOpen runs before anything is read from the stream, while the socket's data already flows
     * @throws IOException if either side has failed; the stream is reset then
     */
    static void run(Socket socket, RemoteStream stream, Step awaitOpen) throws IOException {
        Thread sender = Thread.startVirtualThread(() -> {
            try {
                stream.sendAll(socket.getInputStream());
            } catch (IOException e) {
                stream.reset();
            }
        });
        try {
            socket.setTcpNoDelay(true);
            awaitOpen.run();
            receive(stream, socket, sender);
            stream.awaitEnd();
        } finally {
            stream.reset();
        }
    }

    /** Works like the other overload, for a stream that is open. */
    public static void run(Socket socket, RemoteStream stream) throws IOException {
        run(socket, stream, () -> {});
    }

    private static void receive(RemoteStream stream, Socket socket, Thread sender) throws IOException {
        InputStream input = stream.input();
        byte[] piece = new byte[32 << 10];
        int length;
        do {
            length = input.read(piece);
            try {
                if (length < 0) {
                    socket.shutdownOutput();
                } else {
                    socket.getOutputStream().write(piece, 0, length);
                }
            } catch (IOException e) {
                awaitLastWords(sender);
                throw e;
            }
        } while (length >= 0);
    }

    private static void awaitLastWords(Thread sender) {
        try {
            var _ = sender.join(TO_ANSWER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    interface Step {
        void run() throws IOException;
    }
}
