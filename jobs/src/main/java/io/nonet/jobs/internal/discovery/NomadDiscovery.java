package io.nonet.jobs.internal.discovery;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.internal.RepeatedWork;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Follows a service of the provider {@code nomad}. As with Consul, only those instances count whose checks pass. */
public final class NomadDiscovery implements Discovery {
    private static final Duration PAUSE = Duration.ofMillis(150);

    private final NomadClient nomad;
    private final NomadService service;
    private final Predicate<Instance> hasChecks;
    private final RepeatedWork polling;
    private volatile List<Instance> listed = List.of();

    /**
     * Asks Nomad once, and then follows the service.
     *
     * @param hasChecks whether an instance is known to have any, so that it does not count before they have passed
     */
    public NomadDiscovery(NomadClient nomad, String name, Predicate<Instance> hasChecks) {
        this.nomad = nomad;
        this.service = new NomadService(name, hasChecks);
        this.hasChecks = hasChecks;
        list();
        readChecks();
        this.polling = RepeatedWork.start(PAUSE, List.of(this::list, this::readChecks));
    }

    private void list() {
        try {
            listed = service.list(nomad);
        } catch (ClientException e) {
            // No leader, or the server is down: callers go on with the last answer.
        }
    }

    private void readChecks() {
        listed.stream().filter(hasChecks).forEach(instance -> service.readChecks(nomad, instance));
    }

    @Override
    public List<Instance> now() {
        return listed.stream().filter(service::passes).toList();
    }

    @Override
    public void close() {
        polling.close();
    }
}
