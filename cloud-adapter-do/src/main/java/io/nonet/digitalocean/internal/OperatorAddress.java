package io.nonet.digitalocean.internal;

import io.nonet.client.internal.Download;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The only address that may connect to the droplets.
 *
 * @param cidr in CIDR notation, with the suffix {@code /32}
 * @param isLookedUp whether a web service has told it, and not the user
 */
public record OperatorAddress(String cidr, boolean isLookedUp) {
    private static final URI ADDRESS_SERVICE = URI.create("https://checkip.amazonaws.com");
    private static final Duration ADDRESS_LIMIT = Duration.ofSeconds(10);

    /** More bytes than any address has. */
    private static final int LONGEST_ANSWER = 100;

    public OperatorAddress {
        if (!cidr.matches("[0-9.]+/32")) {
            throw new IllegalArgumentException("Expected one address in CIDR notation, found '" + cidr + "'");
        }
    }

    /**
     * Parses an IPv4 address. Nonet's droplets have no IPv6 addresses.
     *
     * @throws IllegalArgumentException if it is a host name, a network, or an address that no connection can come from
     */
    public static OperatorAddress parse(String text) {
        try {
            // For a literal, this makes no DNS request.
            InetAddress address = text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}") ? InetAddress.getByName(text) : null;
            if (address != null && canConnect(address)) {
                return new OperatorAddress(address.getHostAddress() + "/32", false);
            }
        } catch (UnknownHostException e) {
            // A part is above 255: refused below.
        }
        throw new IllegalArgumentException("expected one IPv4 address such as 203.0.113.7, found '" + text + "'");
    }

    /**
     * This computer's public address, according to a web service.
     *
     * @throws EnvironmentUnusableException if the service does not return one
     */
    public static OperatorAddress ofThisComputer() {
        return accordingTo(ADDRESS_SERVICE);
    }

    /** The address in the variable {@code NONET_OPERATOR}, or else {@linkplain #ofThisComputer this computer's}. */
    public static OperatorAddress from(Map<String, String> environment) {
        return inVariable(environment).orElseGet(OperatorAddress::ofThisComputer);
    }

    static Optional<OperatorAddress> inVariable(Map<String, String> environment) {
        String given = environment.getOrDefault("NONET_OPERATOR", "").strip();
        try {
            return given.isEmpty() ? Optional.empty() : Optional.of(parse(given));
        } catch (IllegalArgumentException e) {
            throw new EnvironmentUnusableException(
                    "NONET_OPERATOR: " + e.getMessage() + ".", "Correct it, or unset it.", e);
        }
    }

    static OperatorAddress accordingTo(URI service) {
        try (InputStream answer = Download.open(service, ADDRESS_LIMIT)) {
            String text = new String(answer.readNBytes(LONGEST_ANSWER), StandardCharsets.US_ASCII);
            return new OperatorAddress(parse(text.strip()).cidr(), true);
        } catch (IOException e) {
            throw unknown("cannot ask " + service + " (" + e.getMessage() + ")", e);
        } catch (IllegalArgumentException e) {
            throw unknown(service + " did not return one", e);
        }
    }

    private static EnvironmentUnusableException unknown(String why, Exception cause) {
        return new EnvironmentUnusableException(
                "Cannot determine this host's public IP address: " + why + ".",
                "Set it with --operator ADDRESS, or in the variable NONET_OPERATOR.",
                cause);
    }

    private static boolean canConnect(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isMulticastAddress()
                && !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.getHostAddress().equals("255.255.255.255");
    }
}
