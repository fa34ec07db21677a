package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

/**
 * A service, and a path that clients can request from it.
 *
 * @param service the service's name in Consul
 * @param path such as {@code /health}
 * @param instances the number of instances while the whole job runs
 */
public record ServicePage(String service, String path, int instances) {
    public ServicePage {
        requireNonNull(service, "service");
        requireNonNull(path, "path");
    }
}
