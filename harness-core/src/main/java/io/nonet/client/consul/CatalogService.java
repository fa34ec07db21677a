package io.nonet.client.consul;

import io.nonet.client.internal.MayBeAbsent;
import java.util.List;
import java.util.Map;

/**
 * An instance of a service in the catalog.
 *
 * @param address the node's address
 * @param serviceAddress the instance's own address; empty if it uses the node's
 */
public record CatalogService(
        String node,
        String address,
        String serviceId,
        String serviceName,
        String serviceAddress,
        int servicePort,
        @MayBeAbsent List<String> serviceTags,
        @MayBeAbsent Map<String, String> serviceMeta) {

    public CatalogService {
        serviceTags = List.copyOf(serviceTags);
        serviceMeta = Map.copyOf(serviceMeta);
    }

    /** Where the instance can be reached: its own address, or else the node's. */
    public String effectiveAddress() {
        return serviceAddress.isEmpty() ? address : serviceAddress;
    }
}
