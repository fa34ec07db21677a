package io.nonet.topology.names.internal;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the list {@code allow} of a topology, which names the outside hosts that tasks may reach. An entry is a host name, an IPv4
 * address, a network, or {@link #ALL}.
 */
public final class AllowList {
    public static final String ALL = "all";

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "(/(3[0-2]|[12]?\\d))?");
    private static final String LABEL = "[a-z0-9_]([-a-z0-9_]{0,61}[a-z0-9_])?";
    /** Its last label is no number, so a mistyped address is no name. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,253}$)(" + LABEL + "\\.)*(?!\\d+$)" + LABEL);

    private AllowList() {}

    public static boolean isAddress(String host) {
        return ADDRESS.matcher(host).matches();
    }

    /** Whether an entry names a host: an address in its network, or a name that is the same or below it. */
    public static boolean covers(String entry, String host) {
        if (!isAddress(entry)) {
            return host.equals(entry) || host.endsWith("." + entry);
        }
        String[] network = (entry + "/32").split("/", -1);
        int hostBits = Integer.SIZE - Integer.parseInt(network[1]);
        return isAddress(host) && !host.contains("/") && bits(host) >> hostBits == bits(network[0]) >> hostBits;
    }

    private static long bits(String address) {
        return Stream.of(address.split("\\.", -1)).mapToLong(Long::parseLong).reduce(0, (high, low) -> high << 8 | low);
    }

    public static List<String> names(List<String> allowed) {
        return allowed.stream()
                .filter(host -> !isAddress(host) && !host.equals(ALL))
                .toList();
    }

    /** Returns the wanted values that a cluster was not launched with. */
    public static List<String> lacking(List<String> wanted, List<String> allowed) {
        return wanted.stream()
                .filter(host -> !allowed.contains(host) && !allowed.contains(ALL))
                .toList();
    }

    /** Whether this is a name, an address or a network, in lower case. */
    public static boolean isHost(String host) {
        return isAddress(host) || NAME.matcher(host).matches();
    }
}
