package io.nonet.client.consul;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;
import java.util.Map;

/** A node in the catalog. */
public record CatalogNode(
        @MayBeAbsent String id,
        @JsonProperty("Node") String name,
        String address,
        @MayBeAbsent String datacenter,
        @MayBeAbsent Map<String, String> meta) {

    public CatalogNode {
        meta = Map.copyOf(meta);
    }
}
