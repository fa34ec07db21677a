package io.nonet.docker.internal;

import static java.util.Objects.requireNonNullElse;

import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.Subnet;
import java.io.IOException;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import nonet.internal.com.github.dockerjava.api.model.Network;
import org.awaitility.core.ConditionTimeoutException;

/**
 * What a new network of an engine has to fit in with.
 *
 * @param used the subnets of the engine's networks and of the hosts' interfaces, each with the name of its user
 * @param options for the new network
 * @param isNear whether the engine's host may be this one
 */
record EngineNetworks(Map<String, String> used, Map<String, String> options, boolean isNear) {
    /** An engine passes its setting on only to its default network. Where it is lower than usual, as in Kubernetes, larger packets get lost. */
    private static final String MTU = "com.docker.network.driver.mtu";

    private static final Pattern INTERFACE = Pattern.compile("(?m)^\\d+: (\\S+) +inet (\\S+/\\d+)");

    /** @param image a machine image, for a look at a host that is not near */
    static EngineNetworks read(Engine engine, boolean isNear, String image) {
        Map<String, String> used = new LinkedHashMap<>();
        Map<String, String> options = new HashMap<>();
        for (Network network : engine.docker.listNetworksCmd().exec()) {
            if (network.getIpam() != null && network.getIpam().getConfig() != null) {
                network.getIpam()
                        .getConfig()
                        .forEach(range -> used.put(String.valueOf(range.getSubnet()), "network " + network.getName()));
            }
            String mtu = requireNonNullElse(network.getOptions(), Map.<String, String>of())
                    .get(MTU);
            if (network.getName().equals("bridge") && mtu != null) {
                options.put(MTU, mtu);
            }
        }
        ofThisHost().forEach(used::putIfAbsent);
        if (!isNear) {
            ofEnginesHost(engine, image).forEach(used::putIfAbsent);
        }
        return new EngineNetworks(used, options, isNear);
    }

    private static Map<String, String> ofThisHost() {
        Map<String, String> used = new LinkedHashMap<>();
        try {
            for (NetworkInterface card : NetworkInterface.networkInterfaces().toList()) {
                for (InterfaceAddress address : card.getInterfaceAddresses()) {
                    used.putIfAbsent(
                            address.getAddress().getHostAddress() + "/" + address.getNetworkPrefixLength(),
                            "host interface " + card.getName());
                }
            }
        } catch (SocketException e) {
            // The interfaces are unknown. The engine refuses a subnet that overlaps one of its own.
        }
        return used;
    }

    /** A network that overlaps an interface of that host would cut it off, perhaps from this process. */
    private static Map<String, String> ofEnginesHost(Engine engine, String image) {
        HostConfig host = HostConfig.newHostConfig().withNetworkMode("host").withUsernsMode("host");
        try (CommandContainer container = CommandContainer.start(engine, "the engine's host", image, host)) {
            String interfaces = container
                    .exec(Duration.ofSeconds(20), List.of("ip", "-o", "-4", "address"))
                    .stdout();
            return INTERFACE
                    .matcher(interfaces)
                    .results()
                    .collect(Collectors.toMap(
                            one -> one.group(2),
                            one -> "interface " + one.group(1) + " of the engine's host",
                            (first, _) -> first));
        } catch (IOException | DockerException e) {
            // An engine may forbid its host's network to containers.
            return Map.of();
        }
    }

    /** Waits a moment until the engine lists a network that it is still creating, and for which it has refused this subnet. */
    static void awaitNetworkWith(Engine engine, Subnet subnet) {
        try {
            Waiting.await("the network that has " + subnet)
                    .atMost(Duration.ofSeconds(5))
                    .until(() -> read(engine, true, "").userOf(subnet).isPresent());
        } catch (ConditionTimeoutException expected) {
            // It was removed, or is none of the engine's.
        }
    }

    Optional<String> userOf(Subnet wanted) {
        return used.entrySet().stream()
                .filter(entry -> wanted.overlaps(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
