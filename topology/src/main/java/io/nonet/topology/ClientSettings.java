package io.nonet.topology;

import io.nonet.support.internal.NearestWord;
import io.nonet.topology.names.internal.LinuxCapabilities;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The settings of a Nomad client that decide which tasks it can run, such as its datacenter, drivers and host volumes. {@link NodeGroup}
 * builds it.
 *
 * @param datacenter of Nomad; empty for the topology's
 * @param drivers empty for the topology's
 * @param hostNetworks their names; each has the node's own address
 * @param cpu the MHz to announce; empty for what Nomad finds, which in a container is all of the host's
 * @param memory the MB to announce; likewise
 * @param privileged whether Docker tasks may be privileged
 * @param capabilities the Linux capabilities that tasks may add to Nomad's usual ones, such as {@code net_admin}; or {@code all}
 */
public record ClientSettings(
        Optional<String> datacenter,
        Optional<String> nodeClass,
        Optional<String> pool,
        Map<String, String> meta,
        Set<Driver> drivers,
        List<HostVolume> hostVolumes,
        List<String> hostNetworks,
        OptionalInt cpu,
        OptionalInt memory,
        boolean privileged,
        List<String> capabilities) {
    private static final int MOST_ENTRIES = 100;
    private static final Pattern META_KEY = Pattern.compile("(?=.{1,128}$)[A-Za-z_][\\w-]*(\\.[A-Za-z_][\\w-]*)*");

    /** A client with the topology's datacenter and drivers, and nothing else. */
    public static final ClientSettings DEFAULT = new ClientSettings(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            Set.of(),
            List.of(),
            List.of(),
            OptionalInt.empty(),
            OptionalInt.empty(),
            false,
            List.of());

    /** @throws TopologyException if Nomad would refuse a value, or a name is there twice */
    public ClientSettings {
        datacenter.ifPresent(name -> ValueRules.requireName("datacenter", name));
        nodeClass.ifPresent(name -> requireText("class", name));
        pool.ifPresent(ClientSettings::requirePool);
        meta.forEach(ClientSettings::requireMeta);
        requireFewAndDistinct("meta", meta.keySet());
        meta = Collections.unmodifiableMap(new TreeMap<>(meta));
        drivers = Collections.unmodifiableSet(new TreeSet<>(drivers));
        hostVolumes = List.copyOf(hostVolumes);
        requireFewAndDistinct(
                "host-volumes", hostVolumes.stream().map(HostVolume::name).toList());
        hostNetworks = List.copyOf(hostNetworks);
        hostNetworks.forEach(name -> ValueRules.requireName("host-networks", name));
        requireFewAndDistinct("host-networks", hostNetworks);
        cpu.ifPresent(megahertz -> ValueRules.requireRange("cpu", megahertz, 100, 10_000_000));
        memory.ifPresent(megabytes -> ValueRules.requireRange("memory", megabytes, 100, 10_000_000));
        capabilities =
                capabilities.stream().map(ClientSettings::capability).distinct().toList();
    }

    private static void requirePool(String name) {
        if (!name.matches("[\\w-]{1,128}") || name.equals("all")) {
            throw new TopologyException(
                    "pool", "a name of up to 128 letters, digits, '_' and '-', other than all", "\"" + name + "\"");
        }
    }

    private static void requireMeta(String key, String value) {
        if (!META_KEY.matcher(key).matches()) {
            throw new TopologyException(
                    "meta", "a key such as rack or disk.type, whose parts begin with a letter", "\"" + key + "\"");
        }
        requireText("meta", value);
    }

    private static void requireText(String rule, String text) {
        if (!text.matches("[^\\p{Cc}\\p{Cs}]{0,1000}")) {
            throw new TopologyException(rule, "one line of up to 1000 characters", "\"" + text + "\"");
        }
    }

    private static void requireFewAndDistinct(String rule, Collection<String> names) {
        if (names.size() > MOST_ENTRIES) {
            throw new TopologyException(rule, "at most " + MOST_ENTRIES + " entries", "more");
        }
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!seen.add(name)) {
                throw new TopologyException(rule, "each name once", name + " again");
            }
        }
    }

    /** The name as Nomad writes it: {@code net_admin} for {@code CAP_NET_ADMIN}. */
    private static String capability(String written) {
        String name = written.toLowerCase(Locale.ROOT).replaceFirst("^cap_", "");
        if (!name.equals(LinuxCapabilities.ALL) && !LinuxCapabilities.NAMES.contains(name)) {
            String meant = NearestWord.to(name, LinuxCapabilities.NAMES)
                    .map(word -> "; did you mean " + word + "?")
                    .orElse("");
            throw new TopologyException(
                    "capabilities", "a Linux capability such as net_admin, or all", written + meant);
        }
        return name;
    }
}
