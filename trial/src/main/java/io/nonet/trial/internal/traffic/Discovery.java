package io.nonet.trial.internal.traffic;

import java.util.List;

/**
 * Follows the healthy instances of a service, in Consul or in Nomad. While nobody answers, the last answer counts. Safe for use by several
 * threads.
 */
public interface Discovery extends AutoCloseable {
    /**
     * An instance of a service.
     *
     * @param id in Consul or Nomad
     */
    record Instance(String id, String allocation, String node, String address, int port) {}

    List<Instance> now();

    @Override
    void close();
}
