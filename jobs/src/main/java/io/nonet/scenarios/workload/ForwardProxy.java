package io.nonet.scenarios.workload;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.docker.SideContainer;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * An HTTP proxy through which the host reaches every address in the cluster's network. It runs in a container beside the cluster, or on the
 * first Consul server where containers beside it are not supported.
 *
 * <p>It opens a connection for each request, and tries once. It answers 502 or 504 if the service does not answer; the header
 * {@code X-Nonet-Answered-After: -} tells these from the same answers of the service itself, so clients get the errors that they would get on that network.
 *
 * @deprecated use {@link ServiceTraffic#discovering}, or the addresses that a trial gives its check
 */
@Deprecated
public final class ForwardProxy implements AutoCloseable {
    private static final int PORT = 3128;
    /** Numbers of the running proxies. Each takes the lowest free number, so it replaces one that an earlier process left behind. */
    private static final Set<Integer> USED_NUMBERS = ConcurrentHashMap.newKeySet();

    /** Header with the seconds until the service began to answer; {@code -} if it did not. */
    private static final String ANSWERED_AFTER = "X-Nonet-Answered-After";

    private static final String SERVER = """
            add_header %s $upstream_header_time always;
            location / {
              proxy_pass http://$http_host$request_uri;
              proxy_set_header Host $http_host;
              proxy_connect_timeout 1s;
              proxy_read_timeout 5s;
            }""".formatted(ANSWERED_AFTER);

    private final int number;
    private final Proxy address;
    private final Runnable stop;
    private final AtomicBoolean stopped = new AtomicBoolean();

    private ForwardProxy(int number, InetSocketAddress address, Runnable stop) {
        this.number = number;
        this.address = new Proxy(Proxy.Type.HTTP, address);
        this.stop = stop;
    }

    /** Starts a proxy for this cluster, and waits until it listens. Several can run at once. */
    public static ForwardProxy start(Cluster cluster) {
        int number = takeLowestFree(USED_NUMBERS);
        try {
            return start(cluster, number);
        } catch (RuntimeException | Error e) {
            USED_NUMBERS.remove(number);
            throw e;
        }
    }

    /** Adds the lowest number that is not in use, and returns it. */
    static int takeLowestFree(Set<Integer> used) {
        return IntStream.iterate(0, number -> number + 1)
                .filter(used::add)
                .findFirst()
                .orElseThrow();
    }

    private static ForwardProxy start(Cluster cluster, int number) {
        Machine machine = cluster.machine(cluster.topology().nodes().get(0));
        Optional<InetSocketAddress> loopback = machine.loopback(PORT + number);
        if (loopback.isPresent()) {
            return new ForwardProxy(number, loopback.get(), Nginx.startOn(machine, PORT + number, SERVER));
        }
        SideContainer container = Nginx.start(cluster, "forward-proxy-" + number, PORT, SERVER, List.of());
        try {
            return new ForwardProxy(number, container.address(PORT), container::close);
        } catch (RuntimeException | Error e) {
            container.close();
            throw e;
        }
    }

    /** The proxy's address on the host. */
    public Proxy address() {
        return address;
    }

    @Override
    public void close() {
        if (!stopped.getAndSet(true)) {
            try {
                stop.run();
            } finally {
                USED_NUMBERS.remove(number);
            }
        }
    }
}
