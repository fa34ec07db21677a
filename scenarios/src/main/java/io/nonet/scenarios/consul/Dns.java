package io.nonet.scenarios.consul;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.topology.Port;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Queries the DNS of a node's Consul agent by UDP, on the node itself. */
record Dns(Machine machine) {
    /** Writes the datagram in one piece, and reads the answer in one piece, as UDP needs it. */
    private static final String QUERY = """
            exec 3<>/dev/udp/127.0.0.1/%d
            echo "$1" | base64 --decode >&3
            timeout 3 dd bs=65535 count=1 status=none <&3 | base64 --wrap=0
            """.formatted(Port.CONSUL_DNS.number());

    DnsAnswer addresses(String service) {
        return query(service, DnsAnswer.ADDRESS);
    }

    DnsAnswer instances(String service) {
        return query(service, DnsAnswer.SERVICE);
    }

    private DnsAnswer query(String service, int type) {
        String question = Base64.getEncoder().encodeToString(DnsAnswer.question(service + ".service.consul", type));
        ExecResult result = machine.exec(Duration.ofSeconds(10), List.of("bash", "-c", QUERY, "ask", question));
        if (result.stdout().isEmpty()) {
            throw new AssertionError("DNS of " + machine.node().name()
                    + ": expected an answer within 3 s, found none; the command " + result.ending());
        }
        return DnsAnswer.read(Base64.getDecoder().decode(result.stdout()));
    }

    /**
     * The answer to a DNS query for a service (RFC 1035, RFC 2782).
     *
     * @param code 0 for success, 3 for a name that does not exist
     * @param addresses from the A records, in their order
     * @param ports from the SRV records, in their order
     */
    record DnsAnswer(int code, List<String> addresses, List<Integer> ports) {
        static final int ADDRESS = 1;
        static final int SERVICE = 33;
        private static final int INTERNET = 1;
        private static final int QUESTION_ID = 42;
        private static final int RECURSION_DESIRED = 0x0100;
        private static final int CODE = 0x000f;
        /** These bits begin a pointer of two bytes to the rest of a name (RFC 1035, section 4.1.4). */
        private static final int POINTER = 0xc0;

        private static final int HEADER_BYTES = 12;

        /**
         * The bytes of a query.
         *
         * @param type {@link #ADDRESS} for the addresses behind a name, {@link #SERVICE} for its ports and nodes
         */
        static byte[] question(String name, int type) {
            ByteArrayOutputStream labels = new ByteArrayOutputStream();
            for (String label : name.split("\\.", -1)) {
                labels.write(label.length());
                labels.writeBytes(label.getBytes(US_ASCII));
            }
            return ByteBuffer.allocate(HEADER_BYTES + labels.size() + 5)
                    .putShort((short) QUESTION_ID)
                    .putShort((short) RECURSION_DESIRED)
                    .putShort((short) 1)
                    .position(HEADER_BYTES)
                    .put(labels.toByteArray())
                    .put((byte) 0)
                    .putShort((short) type)
                    .putShort((short) INTERNET)
                    .array();
        }

        static DnsAnswer read(byte[] message) {
            ByteBuffer in = ByteBuffer.wrap(message);
            int code = in.getShort(2) & CODE;
            int answers = in.getShort(6);
            in.position(HEADER_BYTES);
            skipName(in);
            in.getInt();
            List<String> addresses = new ArrayList<>();
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < answers; i++) {
                skipName(in);
                int type = in.getShort();
                // Skip the class and the time to live.
                in.getShort();
                in.getInt();
                byte[] data = new byte[in.getShort()];
                in.get(data);
                if (type == ADDRESS) {
                    addresses.add(IntStream.range(0, data.length)
                            .mapToObj(at -> Integer.toString(Byte.toUnsignedInt(data[at])))
                            .collect(Collectors.joining(".")));
                } else if (type == SERVICE) {
                    // The port follows the priority and the weight.
                    ports.add(Short.toUnsignedInt(ByteBuffer.wrap(data).getShort(4)));
                }
            }
            return new DnsAnswer(code, addresses, ports);
        }

        private static void skipName(ByteBuffer in) {
            for (int length = Byte.toUnsignedInt(in.get()); length != 0; length = Byte.toUnsignedInt(in.get())) {
                if (length >= POINTER) {
                    in.get();
                    return;
                }
                in.position(in.position() + length);
            }
        }
    }
}
