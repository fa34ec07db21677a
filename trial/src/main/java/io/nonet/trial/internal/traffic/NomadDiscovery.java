package io.nonet.trial.internal.traffic;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.AllocationCheck;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.trial.internal.traffic.Discovery.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Follows a service of the provider {@code nomad}. Nomad lists all instances; as with Consul, only those count whose checks pass. */
final class NomadDiscovery implements Discovery {
    private static final Duration PAUSE = Duration.ofMillis(150);
    /** A client that is cut off does not tell the results of its checks, and must not hold up those of the others. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);

    private final NomadClient nomad;
    private final String service;
    private final Predicate<String> hasChecks;
    private final Map<String, String> nodeNames;
    private final Set<String> passingAllocations = ConcurrentHashMap.newKeySet();
    private final RepeatedWork polling;
    private volatile List<Instance> listed = List.of();

    /** @param hasChecks whether the instance with this id has any */
    NomadDiscovery(NomadClient nomad, String service, Predicate<String> hasChecks) {
        this.nomad = nomad;
        this.service = service;
        this.hasChecks = hasChecks;
        this.nodeNames = nomad.nodes().list().stream().collect(Collectors.toMap(NodeStub::id, NodeStub::name));
        list();
        readChecks();
        this.polling = RepeatedWork.start(PAUSE, List.of(this::list, this::readChecks));
    }

    private void list() {
        try {
            listed = nomad.services().instances(service).stream()
                    .map(found -> new Instance(
                            found.id(),
                            found.allocId(),
                            nodeNames.getOrDefault(found.nodeId(), found.nodeId()),
                            found.address(),
                            found.port()))
                    .toList();
        } catch (ClientException e) {
            // No leader, or the server is down: clients go on with the last answer.
        }
    }

    private void readChecks() {
        for (Instance instance : listed) {
            if (hasChecks.test(instance.id())) {
                readChecks(instance.allocation());
            }
        }
    }

    private void readChecks(String allocation) {
        try {
            List<AllocationCheck> results =
                    nomad.withCallTimeout(CHECK_TIMEOUT).allocations().checks(allocation).stream()
                            .filter(result -> result.service().equals(service))
                            .toList();
            if (!results.isEmpty()
                    && results.stream().allMatch(result -> result.status().equals("success"))) {
                passingAllocations.add(allocation);
            } else {
                passingAllocations.remove(allocation);
            }
        } catch (ClientException e) {
            // The last results count.
        }
    }

    @Override
    public List<Instance> now() {
        return listed.stream()
                .filter(instance ->
                        passingAllocations.contains(instance.allocation()) || !hasChecks.test(instance.id()))
                .toList();
    }

    @Override
    public void close() {
        polling.close();
    }
}
