package io.nonet.topology;

import static io.nonet.topology.Agent.CONSUL;
import static io.nonet.topology.Agent.NOMAD;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A release of Consul or Nomad and what is known about it. Holds the only list of tested versions and of versions to avoid.
 *
 * @param version such as {@code 1.14.3}
 * @param remark why it is refused or doubtful, as the end of a sentence that begins with its name; else empty
 */
public record Release(Agent agent, String version, Standing standing, String remark) {
    /** Whether Nonet launches clusters of a release, and whether it was tested. */
    public enum Standing {
        /** The scenarios passed on it. */
        TESTED,
        /** Not tested; no problem is known. */
        UNTESTED,
        /** It has a known bug that may affect tests. */
        DOUBTFUL,
        /** Nonet does not launch it. */
        REFUSED
    }

    /** For Consul since 1.20 and Nomad since 1.9: their servers ask whether they would win before they start an election. */
    private static final String PRE_VOTE =
            " Its servers use Raft's pre-vote; Nonet's limits on the time of elections were checked without it.";

    /** All tested, doubtful and refused releases. The problems are from the agents' changelogs, and from reports of their users. */
    public static final List<Release> KNOWN = List.of(
            new Release(CONSUL, "1.13.9", Standing.TESTED, ""),
            new Release(CONSUL, "1.14.3", Standing.TESTED, ""),
            new Release(NOMAD, "1.4.3", Standing.TESTED, ""),
            new Release(NOMAD, "1.5.6", Standing.TESTED, ""),
            new Release(NOMAD, "1.6.1", Standing.TESTED, ""),
            new Release(NOMAD, "1.6.3", Standing.TESTED, ""),
            doubtful(CONSUL, "1.19.0", "gives wrong answers to some DNS queries for SRV records"),
            doubtful(CONSUL, "1.19.1", "gives wrong answers to some DNS queries for SRV records"),
            doubtful(CONSUL, "1.21.5", "refuses keys with a space, a colon or a percent sign"),
            doubtful(CONSUL, "1.22.4", "ends blocking queries after 30 s"),
            doubtful(NOMAD, "1.5.0", "removes containers that tasks with their own network need to restart"),
            doubtful(NOMAD, "1.5.4", "collects no logs for some tasks after an upgrade to it"),
            doubtful(NOMAD, "1.7.0", "does not replicate all encryption keys to its followers"),
            doubtful(NOMAD, "1.7.1", "detects a wrong speed for some CPUs"),
            refused(NOMAD, "1.9.2", "can lose all server state when it starts"),
            refused(
                    NOMAD,
                    "1.9.3",
                    "does not purge stopped jobs on request, so tests would not start on a clean cluster"));

    /** The oldest supported versions, each with the reason why older ones are refused. */
    private static final List<Release> OLDEST = List.of(
            refused(CONSUL, "1.12.0", "does not support the tls configuration block, which Nonet needs"),
            refused(NOMAD, "1.4.0", "does not support Nomad variables, which Nonet resets between tests"));

    /** Both releases of a pair. */
    public static List<Release> of(Versions versions) {
        return List.of(of(CONSUL, versions.consul()), of(NOMAD, versions.nomad()));
    }

    /** All releases that nodes of a cluster run. */
    public static List<Release> of(Topology topology) {
        return topology.allVersions().stream()
                .flatMap(versions -> of(versions).stream())
                .distinct()
                .toList();
    }

    /** What is known about a version of an agent. */
    public static Release of(Agent agent, String version) {
        if (version.contains("+ent")) {
            return new Release(
                    agent, version, Standing.REFUSED, "is an Enterprise release, which needs a license to start");
        }
        // A custom build has the bugs of the release it was built from, but was not tested.
        String number = version.replaceFirst("[-+].*", "");
        return KNOWN.stream()
                .filter(known -> known.agent == agent
                        && known.version.equals(known.standing == Standing.TESTED ? version : number))
                .findFirst()
                .or(() -> OLDEST.stream()
                        .filter(oldest -> oldest.agent == agent
                                && !VersionNumber.of(version).isAtLeast(oldest.version))
                        .findFirst())
                .map(known -> new Release(agent, version, known.standing, known.remark))
                .orElse(new Release(agent, version, Standing.UNTESTED, ""));
    }

    /** Warnings about the releases that a cluster runs, in sentences; none for tested ones. */
    public static List<String> warnings(Topology topology) {
        return Stream.concat(
                        of(topology).stream().flatMap(release -> release.warning().stream()),
                        UpgradeRules.warnings(topology, topology).stream())
                .toList();
    }

    /** A warning about this release, as a sentence; empty if it was tested. */
    public Optional<String> warning() {
        String name = agent.title() + " " + version;
        return switch (standing) {
            case TESTED -> Optional.empty();
            case UNTESTED ->
                Optional.of(name + " was never tested with Nonet; tested versions: "
                        + KNOWN.stream()
                                .filter(known -> known.agent == agent && known.standing == Standing.TESTED)
                                .map(Release::version)
                                .collect(Collectors.joining(", "))
                        + "." + (isAtLeast(agent == CONSUL ? "1.20.0" : "1.9.0") ? PRE_VOTE : ""));
            case DOUBTFUL, REFUSED -> Optional.of(name + " " + remark + ".");
        };
    }

    private boolean isAtLeast(String other) {
        return VersionNumber.of(version).isAtLeast(other);
    }

    /** Whether it is a Nomad whose tasks lose access to devices on cgroup v2; fixed in 1.4.11, 1.5.7 and 1.6.0. */
    public boolean losesDevicesOnCgroup2() {
        return agent == NOMAD && !isAtLeast("1.6.0") && !isAtLeast(isAtLeast("1.5.0") ? "1.5.7" : "1.4.11");
    }

    private static Release doubtful(Agent agent, String version, String remark) {
        return new Release(agent, version, Standing.DOUBTFUL, remark);
    }

    private static Release refused(Agent agent, String version, String remark) {
        return new Release(agent, version, Standing.REFUSED, remark);
    }
}
