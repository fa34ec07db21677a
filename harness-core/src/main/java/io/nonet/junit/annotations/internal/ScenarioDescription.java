package io.nonet.junit.annotations.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.junit.NonetTest;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.junit.internal.Need;
import io.nonet.junit.internal.Scenario;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.VersionRange;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The description of a scenario, read from its annotations.
 *
 * @param typical the typical duration of all its tests on two cores, without the launch of a cluster
 * @param topology the topology of the cluster that it needs
 * @param fresh whether each of its tests needs a new cluster
 * @param moreServers whether it also works on a running cluster with more servers than the topology
 */
public record ScenarioDescription(
        Class<?> test,
        String name,
        String summary,
        Duration typical,
        Topology topology,
        boolean fresh,
        boolean moreServers) {
    public ScenarioDescription {
        requireNonNull(test, "test");
        requireNonNull(name, "name");
        requireNonNull(summary, "summary");
        requireNonNull(typical, "typical");
        requireNonNull(topology, "topology");
    }

    /**
     * Reads the annotations of a test class.
     *
     * @throws IllegalArgumentException if it is not a scenario
     */
    public static ScenarioDescription of(Class<?> test) {
        Scenario scenario = AnnotationSupport.findAnnotation(test, Scenario.class)
                .orElseThrow(() -> new IllegalArgumentException("expected @Scenario on " + test));
        NonetTest annotation = AnnotationSupport.findAnnotation(test, NonetTest.class)
                .orElseThrow(() -> new IllegalArgumentException("expected @NonetTest on " + test));
        ClusterRequest request = AnnotationReader.of(test, annotation);
        return new ScenarioDescription(
                test,
                scenario.name(),
                scenario.summary(),
                Duration.ofSeconds(scenario.typicalSeconds()),
                request.topology(),
                request.fresh(),
                request.moreServers());
    }

    /** The versions of an agent that the scenario supports. */
    public VersionRange versions(Agent agent) {
        return ClusterRequest.versions(scenario(), agent);
    }

    /**
     * Checks that the scenario supports the versions of a cluster, and its ACLs.
     *
     * @throws EnvironmentUnusableException if it does not; the message contains the supported versions
     */
    public void requireVersions(Topology cluster) {
        ClusterRequest.requireVersions(scenario(), cluster);
    }

    private Scenario scenario() {
        return AnnotationSupport.findAnnotation(test, Scenario.class).orElseThrow();
    }

    /**
     * Checks that the scenario can use a running cluster.
     *
     * @throws EnvironmentUnusableException if it cannot; the message contains the reason
     */
    public void requireFit(Topology cluster) {
        requireVersions(cluster);
        new ClusterRequest(topology, fresh, moreServers, Keep.NEVER, AnnotationReader.needsOf(test))
                .requireFit("scenario " + name, cluster);
    }

    /** What the nodes of a topology lack for the scenario, each such as {@code 3 Nomad clients}; empty if it runs on them. */
    public List<String> lacks(Topology other) {
        List<Need> needs = AnnotationReader.needsOf(test);
        if (needs.isEmpty()) {
            return other.nodes().equals(topology.nodes()) ? List.of() : List.of("its own nodes (" + nodes() + ")");
        }
        return ClusterRequest.lacks(needs, other);
    }

    /** What they lack for one of its tests, besides. */
    public List<String> lacks(Method method, Topology other) {
        return ClusterRequest.lacks(AnnotationReader.needsOf(method), other);
    }

    private String nodes() {
        return topology.nodes().stream()
                .collect(Collectors.groupingBy(NodeSpec::rolesLabel, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(roles -> roles.getValue() + " " + roles.getKey())
                .collect(Collectors.joining(", "));
    }

    /** The nodes and versions that the scenario needs, as text. */
    public String needs() {
        return nodes()
                + (topology.acl() ? "; ACLs" : "")
                + (topology.allVersions().equals(List.of(Versions.DEFAULT))
                        ? ""
                        : " of Consul " + topology.versionsOf(Agent.CONSUL) + " and Nomad "
                                + topology.versionsOf(Agent.NOMAD))
                + Arrays.stream(Agent.values())
                        .filter(agent -> !versions(agent).text().isEmpty())
                        .map(agent ->
                                "; " + agent.label() + " " + versions(agent).text())
                        .collect(Collectors.joining())
                + (moreServers ? "; or more servers" : "")
                + (fresh ? "; new cluster for each test" : "");
    }
}
