package io.nonet.scenarios.internal;

import io.nonet.client.consul.HealthCheck;
import io.nonet.client.consul.ServiceInstance;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells whether an instance was healthy and has since only had its health check time out. A busy host does that to any instance, so it says
 * nothing about how many instances Nomad stops at once. A stopped instance refuses its check, or is not listed. Not thread-safe.
 */
public final class LateServiceChecks implements Predicate<ServiceInstance> {
    private final Set<String> wereHealthy = new HashSet<>();

    @Override
    public boolean test(ServiceInstance instance) {
        if (instance.isPassing()) {
            wereHealthy.add(instance.service().id());
        }
        return wereHealthy.contains(instance.service().id())
                && instance.checks().stream().allMatch(check -> check.isPassing() || isLate(check));
    }

    /** Consul passes on the error of Go's HTTP client. */
    private static boolean isLate(HealthCheck check) {
        return check.output().contains("Client.Timeout exceeded");
    }
}
