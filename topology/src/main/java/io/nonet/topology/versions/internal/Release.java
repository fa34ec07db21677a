package io.nonet.topology.versions.internal;

import static io.nonet.topology.Agent.CONSUL;
import static io.nonet.topology.Agent.NOMAD;

import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.names.internal.VersionNumber;
import io.nonet.topology.versions.internal.VersionFact.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A release of Consul or Nomad, and whether Nonet has tested it, warns of it or refuses it. This class has the only list of tested
 * versions. Known bugs come from {@link VersionFacts}.
 *
 * @param version such as {@code 1.14.3}
 * @param remark why it is refused or doubtful, as the end of a sentence that begins with its name; else empty
 */
public record Release(Agent agent, String version, Standing standing, String remark) {

    private static final List<Release> TESTED = List.of(
            new Release(CONSUL, "1.13.9", Standing.TESTED, ""),
            new Release(CONSUL, "1.14.3", Standing.TESTED, ""),
            new Release(NOMAD, "1.4.3", Standing.TESTED, ""),
            new Release(NOMAD, "1.5.6", Standing.TESTED, ""),
            new Release(NOMAD, "1.6.1", Standing.TESTED, ""),
            new Release(NOMAD, "1.6.3", Standing.TESTED, ""));

    /** All tested releases, and those that are doubtful or refused by name. */
    public static final List<Release> KNOWN = Stream.concat(
                    TESTED.stream(),
                    VersionFacts.ALL.stream()
                            .filter(fact -> fact.standing() != Standing.UNTESTED)
                            .flatMap(fact -> fact.singleVersions().stream().map(version -> of(fact.agent(), version))))
            .distinct()
            .toList();

    /** Both releases of a pair. */
    public static List<Release> of(Versions versions) {
        return List.of(of(CONSUL, versions.consul()), of(NOMAD, versions.nomad()));
    }

    /** All releases that nodes of a cluster run. */
    public static List<Release> of(Topology topology) {
        return topology.allVersions().stream()
                .flatMap(versions -> of(versions).stream())
                .filter(release -> topology.agents().contains(release.agent))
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
        List<VersionFact> facts = VersionFacts.of(agent, version);
        for (Standing bad : List.of(Standing.REFUSED, Standing.DOUBTFUL)) {
            String remark = facts.stream()
                    .filter(fact -> fact.standing() == bad)
                    .map(VersionFact::behaviour)
                    .collect(Collectors.joining(", and "));
            if (!remark.isEmpty()) {
                return new Release(agent, version, bad, remark);
            }
        }
        Release tested = new Release(agent, version, Standing.TESTED, "");
        return TESTED.contains(tested) ? tested : new Release(agent, version, Standing.UNTESTED, "");
    }

    /** The releases of a cluster that were never tested, such as {@code Nomad 1.10.5}; empty if there are none. */
    public static Optional<String> untested(Topology topology) {
        return of(topology).stream()
                .filter(release -> release.standing != Standing.TESTED)
                .map(release -> release.agent.title() + " " + release.version)
                .reduce((some, more) -> some + " and " + more);
    }

    /** Warnings about the releases that a cluster runs, in sentences; none for tested ones. */
    public static List<String> warnings(Topology topology) {
        List<String> warnings = new ArrayList<>();
        of(topology).forEach(release -> release.warning().ifPresent(warnings::add));
        warnings.addAll(UpgradeRules.warnings(topology, topology));
        String remedy = " nonet selftest --vault shows whether it works.";
        if (topology.vault() && !topology.vaultVersion().equals(Versions.DEFAULT_VAULT)) {
            warnings.add("Vault " + topology.vaultVersion() + " was never tested with Nonet." + remedy);
        }
        if (topology.vault() && VersionFacts.VAULT_NEEDS_IDENTITIES.holdsIn(topology)) {
            warnings.add(
                    "Nonet's set-up of workload identities for Vault follows the vendors' documents; it was read, not run."
                            + remedy);
        }
        return List.copyOf(warnings);
    }

    /** A warning about this release, as a sentence; empty if it was tested. */
    public Optional<String> warning() {
        String name = agent.title() + " " + version;
        return switch (standing) {
            case TESTED -> Optional.empty();
            case UNTESTED ->
                Optional.of(name + " was never tested with Nonet; tested versions: "
                        + TESTED.stream()
                                .filter(known -> known.agent == agent)
                                .map(Release::version)
                                .collect(Collectors.joining(", "))
                        + "."
                        + (wasRead()
                                ? ""
                                : " Nonet knows nothing of versions after " + VersionFacts.newestRead(agent) + ".")
                        + " nonet selftest shows what works on it.");
            case DOUBTFUL, REFUSED -> Optional.of(name + " " + remark + ".");
        };
    }

    private boolean wasRead() {
        return VersionNumber.of(VersionFacts.newestRead(agent)).isAtLeast(version);
    }

    /** Whether it is a Nomad whose tasks lose access to devices on cgroup v2; fixed in 1.4.11, 1.5.7 and 1.6.0. */
    public boolean losesDevicesOnCgroup2() {
        return agent == NOMAD && VersionFacts.LOSES_DEVICES.holdsFor(version);
    }
}
