package io.nonet.topology.versions.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.VersionNumber;
import java.util.List;

/**
 * A behaviour or bug that only some versions of Consul or Nomad have. {@link VersionFacts} is their table.
 *
 * @param versions single versions and {@linkplain VersionRange ranges}, separated by {@code or}
 * @param behaviour the end of a sentence that begins with the name of a release
 * @param source the vendor's file that shows it, as {@code TAG:PATH}
 * @param standing of these versions; {@link Standing#UNTESTED} if the fact does not speak against them
 * @param response what Nonet does about it, besides what follows from the standing; may be empty
 */
public record VersionFact(
        Agent agent, String versions, String behaviour, String source, Standing standing, String response) {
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

    /** Whether a version behaves so. A pre-release or a build of one's own counts as the release with its numbers. */
    public boolean holdsFor(String version) {
        return alternatives().stream()
                .anyMatch(one -> isSingle(one)
                        ? VersionNumber.of(one).equals(VersionNumber.of(version))
                        : new VersionRange(one).contains(version));
    }

    public boolean holdsOn(Topology topology, NodeSpec node) {
        return holdsFor(topology.versions(node).of(agent));
    }

    /** Whether the agent behaves so on any node of a cluster. */
    public boolean holdsIn(Topology topology) {
        return topology.nodes(agent).stream().anyMatch(node -> holdsOn(topology, node));
    }

    public boolean holdsOnAllServers(Topology topology) {
        return topology.nodes(agent.servers()).stream().allMatch(server -> holdsOn(topology, server));
    }

    /** The fact as a sentence about a version. */
    public String about(String version) {
        return agent.title() + " " + version + " " + behaviour + ".";
    }

    /** The versions that are named one by one. */
    List<String> singleVersions() {
        return alternatives().stream().filter(VersionFact::isSingle).toList();
    }

    private List<String> alternatives() {
        return List.of(versions.split(" or ", -1));
    }

    private static boolean isSingle(String alternative) {
        return Character.isDigit(alternative.charAt(0));
    }
}
