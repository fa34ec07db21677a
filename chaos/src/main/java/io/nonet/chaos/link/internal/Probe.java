package io.nonet.chaos.link.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.nonet.chaos.link.internal.Probe.Method;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Link;
import io.nonet.topology.Port;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A test of one link: a node, or the host, connects or sends datagrams to a port of another node.
 *
 * @param size for {@link Method#HELLO} the least number of bytes to send, 0 for a small hello; for datagrams their number; else 0
 */
record Probe(Link link, Method method, int size) {
    private static final Duration START = Duration.ofSeconds(10);
    /** A datagram counts as lost if it is not answered in this time. On a usual host answers take less than a millisecond. */
    private static final Duration LOST = Duration.ofMillis(100);
    /** Bytes that no agent understands. */
    private static final byte[] INVALID = "nonet probe\n\n".getBytes(US_ASCII);

    private static final int TLS_RECORD = 16_384;
    /** Supported groups: secp256r1; point formats: uncompressed; signature algorithm: ecdsa_secp256r1_sha256. */
    private static final String TLS_EXTENSIONS = "000a000400020017" + "000b00020100" + "000d000400020403";

    /** What a probe sends, and what it waits for. */
    public enum Method {
        /** Sends a first message by TCP, such as a TLS hello, and waits for an answer. */
        HELLO,
        /** Sends invalid bytes by TCP, and waits until the agent closes the connection. */
        CLOSE,
        /** Sends datagrams, and counts the answers. */
        DATAGRAMS,
        /** Sends one datagram, and measures how long its answer takes. */
        TIMED_DATAGRAM
    }

    /**
     * Runs probes in parallel, from the nodes themselves and from the host, through the same Toxiproxy listeners that agents use.
     *
     * <p>Nodes run {@code /usr/local/lib/nonet/probe} of the machine image. The host may be unable to run it, so {@link #fromHost} does the
     * same in Java.
     *
     * @param limit how long to wait for answers on a usual host
     * @param hostSpeed the speed by which to extend time limits
     * @throws LinkException if a node cannot run the probe
     */
    static Map<Probe, Result> run(
            Cluster cluster, Machines machines, Collection<Probe> probes, Duration limit, HostSpeed hostSpeed) {
        Map<String, List<Probe>> byOrigin =
                probes.stream().collect(groupingBy(probe -> probe.link().from(), LinkedHashMap::new, toList()));
        Map<Probe, Result> results = new ConcurrentHashMap<>();
        Duration answerLimit = hostSpeed.stretch(limit);
        Parallel.forEach(List.copyOf(byOrigin.entrySet()), origin -> {
            if (origin.getKey().equals(Link.HOST)) {
                Parallel.forEach(
                        origin.getValue(), probe -> results.put(probe, probe.fromHost(cluster, machines, answerLimit)));
            } else {
                Machine machine = machines.of(origin.getKey());
                results.putAll(fromNode(machines, machine, origin.getValue(), answerLimit, hostSpeed.stretch(LOST)));
            }
        });
        return results;
    }

    private static Map<Probe, Result> fromNode(
            Machines machines, Machine machine, List<Probe> probes, Duration limit, Duration lost) {
        List<String> command = new ArrayList<>(List.of("/usr/local/lib/nonet/probe", Long.toString(limit.toMillis())));
        Map<String, Probe> byArgument = new HashMap<>();
        for (Probe probe : probes) {
            byArgument.put(probe.argument(machines.of(probe.link().to()).address(), lost), probe);
        }
        command.addAll(byArgument.keySet());
        ExecResult ran = machine.exec(limit.plus(START), command);
        Map<Probe, Result> results = new LinkedHashMap<>();
        ran.stdout().lines().forEach(line -> {
            int space = line.indexOf(' ');
            Probe probe = byArgument.get(line.substring(0, space));
            if (probe != null) {
                results.put(probe, Result.parse(line.substring(space + 1)));
            }
        });
        if (!ran.succeeded() || results.size() < probes.size()) {
            String what = "the probe of its links exited with code " + ran.exitCode() + " after " + results.size()
                    + " of " + probes.size() + " results: " + ran.stderr().strip();
            throw new LinkException(machine.node().name(), what, null);
        }
        return results;
    }

    /**
     * The argument for the probe program, which prints it before the result.
     *
     * @param lost how long to wait for the answer to one of several datagrams
     */
    private String argument(String address, Duration lost) {
        String target = address + ":" + link.port().number();
        return switch (method) {
            case HELLO -> "tcp:" + target + ":" + size;
            case CLOSE -> "close:" + target;
            case DATAGRAMS -> "udp:" + target + ":" + size + ":" + lost.toMillis();
            case TIMED_DATAGRAM -> "late:" + target;
        };
    }

    private Result fromHost(Cluster cluster, Machines machines, Duration limit) {
        Machine machine = machines.of(link.to());
        // Another process may have stopped or started the machine, and the way to it has to know.
        machine.isUp();
        // The way to a distant machine is no part of the link.
        Duration way = machine.roundTrip();
        int millis = (int) limit.plus(way).toMillis();
        URI address = switch (link.port()) {
            case CONSUL_HTTPS -> machine.consul();
            case VAULT_HTTPS -> machine.vault();
            default -> machine.nomad().orElseThrow();
        };
        boolean awaitsClose = method == Method.CLOSE;
        byte[] request = awaitsClose ? INVALID : tlsHello(size);
        long sent = cluster.timeline().nanos();
        Kind kind;
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), millis);
            socket.setSoTimeout(millis);
            sent = cluster.timeline().nanos();
            socket.getOutputStream().write(request);
            if (awaitsClose) {
                socket.getInputStream().readAllBytes();
            }
            kind = socket.getInputStream().read() >= 0 ? Kind.DATA : Kind.CLOSED;
        } catch (ConnectException e) {
            kind = Kind.REFUSED;
        } catch (SocketTimeoutException e) {
            kind = Kind.SILENT;
        } catch (IOException reset) {
            kind = Kind.CLOSED;
        }
        return new Result(
                kind, Math.max(0, cluster.timeline().since(sent).minus(way).toNanos()) / 1e6, 0);
    }

    /**
     * The hello of a TLS 1.2 client (RFC 5246) with this many bytes of padding (RFC 7685). A server reads all of it before it answers.
     */
    private static byte[] tlsHello(int padding) {
        String extensions = TLS_EXTENSIONS + "0015%04x".formatted(padding) + "00".repeat(padding);
        String body = "0303" // TLS 1.2
                + "00".repeat(32) // random bytes, which may be anything
                + "00" // no session
                + "0002c02b" // ECDHE-ECDSA-AES128-GCM-SHA256
                + "0100" // no compression
                + "%04x".formatted(extensions.length() / 2)
                + extensions;
        String message = "01%06x".formatted(body.length() / 2) + body;
        StringBuilder records = new StringBuilder();
        for (int from = 0; from < message.length(); from += 2 * TLS_RECORD) {
            String part = message.substring(from, Math.min(message.length(), from + 2 * TLS_RECORD));
            records.append("160301%04x".formatted(part.length() / 2)).append(part);
        }
        return HexFormat.of().parseHex(records);
    }

    boolean tcp() {
        return method == Method.HELLO || method == Method.CLOSE;
    }

    /** Whether agents answer a hello on this port with data. For gossip they close the connection, as a proxy does for a dead agent. */
    static boolean answersHello(Port port) {
        return port != Port.CONSUL_SERF && port != Port.NOMAD_SERF;
    }

    /** A hello of this size with the result that shows a fault; empty if the hello cannot show it. */
    static Map<Probe, Predicate<Result>> helloIf(boolean shows, Link link, int bytes, Predicate<Result> expected) {
        return shows ? Map.of(new Probe(link, Method.HELLO, bytes), expected) : Map.of();
    }

    /** Whether the result is what a working link gives: the agent, or the packet filter for datagrams, has answered. */
    boolean isAnsweredBy(Result result) {
        boolean needsData = method == Method.HELLO && answersHello(link.port());
        return needsData ? result.kind() == Kind.DATA : result.isAnswer();
    }

    /** Whether the connection was refused. On a published port the container engine first accepts it, then closes it. */
    boolean isRefusedBy(Result result) {
        return result.kind() == Kind.REFUSED || (link.fromHost() && result.kind() == Kind.CLOSED);
    }

    /** Returns a text such as {@code consul-0>consul-1:8301/udp}. */
    @Override
    public String toString() {
        return link.name() + (tcp() ? "/tcp" : "/udp");
    }

    public enum Kind {
        /** The agent answered the hello. */
        DATA,
        /** The connection was accepted, then closed. */
        CLOSED,
        REFUSED,
        /** Nothing came back within the time limit. */
        SILENT,
        /** Datagrams were sent; {@link Result#answers} were answered. */
        DATAGRAMS
    }

    /**
     * The result of a probe.
     *
     * @param millis how long it took; 0 for several datagrams
     * @param answers how many datagrams were answered; 0 for other probes
     */
    public record Result(Kind kind, double millis, int answers) {
        /** Parses the probe program's output, such as {@code data 3.4} or {@code 5 answered}. */
        static Result parse(String text) {
            String[] parts = text.split(" ", 2);
            if (parts.length == 2 && parts[1].equals("answered")) {
                return new Result(Kind.DATAGRAMS, 0, Integer.parseInt(parts[0]));
            }
            for (Kind kind : Set.of(Kind.DATA, Kind.CLOSED, Kind.REFUSED, Kind.SILENT)) {
                if (kind.name().toLowerCase(Locale.ROOT).equals(parts[0])) {
                    return new Result(kind, Double.parseDouble(parts[1]), 0);
                }
            }
            throw new IllegalArgumentException("Unknown result of a probe: " + text);
        }

        /** Whether anything came back. */
        boolean isAnswer() {
            return kind == Kind.DATA || kind == Kind.CLOSED || answers > 0;
        }

        /** Whether an answer came, but not before this time. */
        boolean tookAtLeast(Duration least) {
            return isAnswer() && millis * 1e6 >= least.toNanos();
        }

        @Override
        public String toString() {
            return switch (kind) {
                case DATA -> String.format(Locale.ROOT, "answered after %.1f ms", millis);
                case CLOSED -> String.format(Locale.ROOT, "hung up after %.1f ms", millis);
                case REFUSED -> "refused";
                case SILENT -> "no answer";
                case DATAGRAMS -> answers + " datagrams answered";
            };
        }
    }
}
