package io.nonet.jobs.internal.discovery;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.AllocationCheck;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.Services;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A service of the provider {@code nomad}. Nomad lists an instance whatever its checks say, and only its client knows those. Safe for use
 * by several threads.
 */
public final class NomadService {
    /** A client that is cut off does not tell the results of its checks, and must not hold up those of the others. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);

    private final String name;
    private final Predicate<Instance> hasChecks;
    private final Map<String, String> nodeNames = new ConcurrentHashMap<>();
    private final Map<String, Boolean> lastResults = new ConcurrentHashMap<>();

    /** @param hasChecks whether an instance is known to have any, so that it does not count before they have passed */
    public NomadService(String name, Predicate<Instance> hasChecks) {
        this.name = name;
        this.hasChecks = hasChecks;
    }

    /** All that Nomad lists. Throws a {@link ClientException} if it does not answer. */
    public List<Instance> list(NomadClient nomad) {
        List<Services.Instance> listed = nomad.services().instances(name);
        if (listed.stream().anyMatch(one -> !nodeNames.containsKey(one.nodeId()))) {
            nomad.nodes().list().forEach(node -> nodeNames.put(node.id(), node.name()));
        }
        lastResults
                .keySet()
                .retainAll(listed.stream().map(Services.Instance::id).toList());
        return listed.stream()
                .map(one -> new Instance(
                        one.id(),
                        one.allocId(),
                        nodeNames.getOrDefault(one.nodeId(), one.nodeId()),
                        one.address(),
                        one.port()))
                .toList();
    }

    /** Asks the client of an instance. Tasks go on without their agent, so the last results count while that does not answer. */
    public void readChecks(NomadClient nomad, Instance instance) {
        try {
            List<AllocationCheck> results =
                    nomad.withCallTimeout(CHECK_TIMEOUT).allocations().checks(instance.allocation()).stream()
                            .filter(result -> result.service().equals(name))
                            .toList();
            lastResults.put(
                    instance.id(),
                    results.isEmpty()
                            ? !hasChecks.test(instance)
                            : results.stream()
                                    .allMatch(result -> result.status().equals("success")));
        } catch (ClientException expected) {
            // The next call asks again.
        }
    }

    /** By the results that were read last. */
    public boolean passes(Instance instance) {
        return lastResults.getOrDefault(instance.id(), !hasChecks.test(instance));
    }
}
