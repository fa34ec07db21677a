package io.nonet.trial.internal.store;

import io.nonet.client.consul.Session;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Instances that share their records, by their ports. It opens no socket. */
public final class TestingStore implements Store {
    private final Set<Long> records = new HashSet<>();
    private final Set<Integer> down = new HashSet<>();
    private Optional<Integer> writer = Optional.empty();

    public void takeDown(int port) {
        down.add(port);
    }

    public void onlyWriter(int port) {
        writer = Optional.of(port);
    }

    @Override
    public String protocol() {
        return "Testing";
    }

    @Override
    public Session logIn(InetSocketAddress address) throws IOException {
        if (down.contains(address.getPort())) {
            throw Failure.closed();
        }
        return new Session() {
            @Override
            public void write(long number) throws IOException {
                if (writer.orElse(address.getPort()) != address.getPort()) {
                    throw Failure.readOnly();
                }
                records.add(number);
            }

            @Override
            public Set<Long> read(Set<Long> wanted) {
                return Set.copyOf(records);
            }

            @Override
            public void close() {}
        };
    }
}
