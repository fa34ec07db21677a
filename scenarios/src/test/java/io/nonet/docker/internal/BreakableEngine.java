package io.nonet.docker.internal;

import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** A socket that leads to this host's engine, over a way that can stall, break and go. */
final class BreakableEngine implements AutoCloseable {
    private final Path path;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private volatile CountDownLatch flowing = new CountDownLatch(0);

    BreakableEngine(Path path) throws IOException {
        this.path = path;
        listen();
    }

    EngineConnection connection() {
        return EngineConnection.parse("unix://" + path, null, "the test");
    }

    /** Also after {@link #close}. */
    void listen() throws IOException {
        Files.deleteIfExists(path);
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path), 500);
        UnixDomainSocketAddress real =
                UnixDomainSocketAddress.of(EngineChoice.ofThisProcess().host.getPath());
        open.add(server);
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    SocketChannel caller = server.accept();
                    SocketChannel engine = SocketChannel.open(real);
                    open.addAll(List.of(caller, engine));
                    Thread.startVirtualThread(() -> copy(caller, engine));
                    Thread.startVirtualThread(() -> copy(engine, caller));
                }
            } catch (IOException expected) {
                // It was closed.
            }
        });
    }

    private void copy(SocketChannel from, SocketChannel to) {
        ByteBuffer piece = ByteBuffer.allocate(64 << 10);
        try (to) {
            while (from.read(piece.clear()) >= 0) {
                flowing.await();
                to.write(piece.flip());
            }
        } catch (IOException | InterruptedException expected) {
            // One side has gone.
        }
    }

    void stall() {
        flowing = new CountDownLatch(1);
    }

    void resume() {
        flowing.countDown();
    }

    /** Ends all connections, and takes no further one. */
    @Override
    public void close() throws IOException {
        for (Closeable one : open.stream()
                .sorted(Comparator.comparing(SocketChannel.class::isInstance))
                .toList()) {
            open.remove(one);
            one.close();
        }
        resume();
    }
}
