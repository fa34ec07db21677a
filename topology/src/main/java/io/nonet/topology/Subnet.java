package io.nonet.topology;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The private IPv4 network of a cluster, such as {@code 10.83.7.0/24}.
 *
 * @param network the network address as a big-endian number; its host bits are zero
 * @param prefixLength from 16 (65534 hosts) to 26 (62 hosts)
 */
public record Subnet(int network, int prefixLength) {
    /** The host number of the first node. Lower ones are kept free for the gateway and for helper containers. */
    public static final int FIRST_HOST = 11;

    private static final int WIDEST = 16;
    private static final int NARROWEST = 26;
    private static final String BYTE = "(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
    private static final Pattern CIDR = Pattern.compile("((?:" + BYTE + "\\.){3}" + BYTE + ")/([0-9]|[1-9][0-9])");
    private static final String EXPECTED = "a private IPv4 network from /16 to /26, such as 10.83.7.0/24";

    /** @throws TopologyException if the network is not private, not /16 to /26, or has host bits */
    public Subnet {
        String found = format(network) + "/" + prefixLength;
        if (prefixLength < WIDEST || prefixLength > NARROWEST || !isPrivate(network)) {
            throw new TopologyException("subnet", EXPECTED, found);
        }
        int masked = network & mask(prefixLength);
        if (network != masked) {
            String expected = "a network address (" + format(masked) + "/" + prefixLength + " holds this one)";
            throw new TopologyException("subnet", expected, found);
        }
    }

    /**
     * Reads the notation {@code 10.83.7.0/24}.
     *
     * @throws TopologyException if the text is not in this notation, or a cluster cannot use the network
     */
    public static Subnet parse(String cidr) {
        Matcher parts = CIDR.matcher(cidr);
        if (!parts.matches()) {
            throw new TopologyException("subnet", EXPECTED, "\"" + cidr + "\"");
        }
        return new Subnet(number(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    /**
     * The address of a host, counted from the network address.
     *
     * @param host from 1 (the gateway) to {@link #lastHost()}
     * @throws TopologyException if the network has no such host
     */
    public String address(int host) {
        if (host < 1 || host > lastHost()) {
            throw new TopologyException("host of " + this, "a number from 1 to " + lastHost(), String.valueOf(host));
        }
        return format(network + host);
    }

    /** The first address, through which nodes reach what is outside. */
    public String gateway() {
        return address(1);
    }

    /** The highest host number; the next address is the broadcast address. */
    public int lastHost() {
        return (1 << (32 - prefixLength)) - 2;
    }

    /**
     * Whether this network has an address in common with another one, which may be public and of any size.
     *
     * @param cidr in the notation {@code 10.0.0.0/8}; anything but an IPv4 network, such as an IPv6 one, never overlaps
     */
    public boolean overlaps(String cidr) {
        Matcher other = CIDR.matcher(cidr);
        if (!other.matches() || Integer.parseInt(other.group(2)) > 32) {
            return false;
        }
        int mask = mask(Math.min(prefixLength, Integer.parseInt(other.group(2))));
        return (network & mask) == (number(other.group(1)) & mask);
    }

    /** Whether the address is in this network; false if the text is not an IPv4 address. */
    public boolean contains(String ip) {
        return overlaps(ip + "/32");
    }

    /** The network in CIDR notation, as {@link #parse} reads it. */
    @Override
    public String toString() {
        return format(network) + "/" + prefixLength;
    }

    /** The address as a big-endian number. */
    private static int number(String ip) {
        int address = 0;
        for (String octet : ip.split("\\.", -1)) {
            address = address << 8 | Integer.parseInt(octet);
        }
        return address;
    }

    private static String format(int address) {
        return (address >>> 24) + "." + (address >>> 16 & 255) + "." + (address >>> 8 & 255) + "." + (address & 255);
    }

    /** The network bits of a prefix of 0 to 32 bits. */
    private static int mask(int prefixLength) {
        return prefixLength == 0 ? 0 : -1 << (32 - prefixLength);
    }

    /** Whether RFC 1918 gives the address to private use. */
    private static boolean isPrivate(int address) {
        return address >>> 24 == 10 || address >>> 20 == (172 << 4 | 1) || address >>> 16 == (192 << 8 | 168);
    }

    /**
     * Checks that this network has an address for each node.
     *
     * @throws TopologyException if it is too small
     */
    public void requireRoomFor(int nodes) {
        int room = lastHost() - FIRST_HOST + 1;
        if (nodes > room) {
            throw new TopologyException(
                    "subnet",
                    "room for " + nodes + " nodes (the first " + (FIRST_HOST - 1) + " addresses are kept free)",
                    this + " with room for " + room);
        }
    }
}
