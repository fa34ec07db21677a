package io.nonet.jobs.internal.discovery;

import java.util.List;

/**
 * Follows the healthy instances of a service, in Consul or in Nomad. While nobody answers, the last answer counts. Safe for use by several
 * threads.
 */
public interface Discovery extends AutoCloseable {
    List<Instance> now();

    @Override
    void close();
}
