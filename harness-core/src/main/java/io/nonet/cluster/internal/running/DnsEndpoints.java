package io.nonet.cluster.internal.running;

import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ports on this host's loopback address that pass DNS queries on to Consul's agents. An agent listens only on its own loopback address, so
 * a command on its machine asks it. That costs a launch nothing, and works on droplets. Thread-safe.
 */
final class DnsEndpoints {
    private static final int LARGEST_MESSAGE = 65_535;
    private static final int ATTEMPTS = 20;
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** Takes the protocol and the query in hexadecimal, and prints the answer so. Over TCP each message follows its length. */
    private static final String ASK = """
            alarm 10;
            my ($protocol, $query, $answer) = ($ARGV[0], pack 'H*', $ARGV[1]);
            my $agent = IO::Socket::INET->new(PeerAddr => '127.0.0.1:%d', Proto => $protocol) or exit 1;
            if ($protocol eq 'udp') {
                $agent->send($query) && defined $agent->recv($answer, 65535) or exit 1;
            } else {
                print $agent pack 'n/a*', $query;
                read($agent, my $length, 2) == 2 or exit 1;
                read $agent, $answer, unpack 'n', $length;
            }
            print unpack 'H*', $answer;
            """.formatted(Port.CONSUL_DNS.number());

    private final ClusterDirectory directory;
    private final Machines machines;
    private final Map<String, InetSocketAddress> byNode = new HashMap<>();
    private final List<Closeable> listeners = new ArrayList<>();

    DnsEndpoints(ClusterDirectory directory, Machines machines) {
        this.directory = directory;
        this.machines = machines;
    }

    synchronized InetSocketAddress of(NodeSpec node) {
        return byNode.computeIfAbsent(node.name(), any -> {
            try {
                return listen(node, ATTEMPTS);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot listen on 127.0.0.1 for DNS queries: " + e.getMessage(), e);
            }
        });
    }

    /** Resolvers need the same port for both protocols. */
    private InetSocketAddress listen(NodeSpec node, int attempts) throws IOException {
        ServerSocket tcp = new ServerSocket();
        listeners.add(tcp);
        tcp.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
        InetSocketAddress address = new InetSocketAddress(tcp.getInetAddress(), tcp.getLocalPort());
        try {
            DatagramSocket udp = new DatagramSocket(address);
            listeners.add(udp);
            start(() -> serve(node, udp));
        } catch (BindException e) {
            tcp.close();
            if (attempts == 1) {
                throw e;
            }
            return listen(node, attempts - 1);
        }
        start(() -> serve(node, tcp));
        return address;
    }

    private void serve(NodeSpec node, DatagramSocket udp) throws IOException {
        byte[] buffer = new byte[LARGEST_MESSAGE];
        while (!udp.isClosed()) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            udp.receive(packet);
            byte[] query = Arrays.copyOf(buffer, packet.getLength());
            start(() -> {
                Optional<byte[]> answer = ask(node, "udp", query);
                if (answer.isPresent()) {
                    udp.send(new DatagramPacket(answer.get(), answer.get().length, packet.getSocketAddress()));
                }
            });
        }
    }

    private void serve(NodeSpec node, ServerSocket tcp) throws IOException {
        while (!tcp.isClosed()) {
            Socket resolver = tcp.accept();
            start(() -> serve(node, resolver));
        }
    }

    private void serve(NodeSpec node, Socket resolver) throws IOException {
        try (resolver) {
            DataInputStream queries = new DataInputStream(resolver.getInputStream());
            DataOutputStream answers = new DataOutputStream(resolver.getOutputStream());
            while (!resolver.isClosed()) {
                Optional<byte[]> answer = ask(node, "tcp", queries.readNBytes(queries.readUnsignedShort()));
                if (answer.isPresent()) {
                    answers.writeShort(answer.get().length);
                    answers.write(answer.get());
                }
            }
        }
    }

    /** Empty if the agent does not answer, or a fault cuts it off from this host. */
    private Optional<byte[]> ask(NodeSpec node, String protocol, byte[] query) {
        if (directory.readFaults().stream().anyMatch(fault -> fault.silences(Link.HOST, node, Service.CONSUL))) {
            return Optional.empty();
        }
        List<String> command = List.of(
                "perl",
                "-MIO::Socket::INET",
                "-e",
                ASK,
                protocol,
                HexFormat.of().formatHex(query));
        try {
            return Optional.of(HexFormat.of().parseHex(machines.of(node).run(LIMIT, "cannot ask its DNS", command)));
        } catch (MachineException e) {
            return Optional.empty();
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void start(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // The resolver has hung up, or the cluster was closed.
                    }
                },
                "nonet-dns");
        thread.setDaemon(true);
        thread.start();
    }

    synchronized void close() {
        for (Closeable listener : listeners) {
            try {
                listener.close();
            } catch (IOException e) {
                // It is of no further use anyway.
            }
        }
        listeners.clear();
        byNode.clear();
    }
}
