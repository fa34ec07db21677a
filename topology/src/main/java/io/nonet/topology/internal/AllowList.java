package io.nonet.topology.internal;

import io.nonet.topology.TopologyException;
import java.util.List;
import java.util.Locale;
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

    /**
     * The values in lower case, sorted and without repeats; only {@link #ALL} if that is among them.
     *
     * @throws TopologyException if one is none of these. It does not repeat a URL, which may have a password
     */
    public static List<String> of(List<String> values) {
        List<String> hosts =
                values.stream().map(AllowList::host).distinct().sorted().toList();
        return hosts.contains(ALL) ? List.of(ALL) : hosts;
    }

    private static String host(String value) {
        String host = value.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (!isAddress(host) && !NAME.matcher(host).matches()) {
            throw new TopologyException(
                    "allow",
                    "a host such as api.example.com, 192.0.2.7 or 192.0.2.0/24, without a scheme or a port; or all",
                    value.contains("@") || value.contains("://") ? "a URL" : "\"" + value + "\"");
        }
        return host;
    }

    static boolean isAddress(String host) {
        return ADDRESS.matcher(host).matches();
    }

    /** Whether an entry names a host: an address in its network, or a name that is the same or below it. */
    static boolean covers(String entry, String host) {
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

    static List<String> names(List<String> allowed) {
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
}
