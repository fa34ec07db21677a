package io.nonet.client.nomad;

import io.nonet.client.HttpApi;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Nomad's node pools, from version 1.6 on. */
public final class NodePools {
    /** The pools that always exist. */
    public static final Set<String> BUILT_IN = Set.of("all", "default");

    private final HttpApi api;

    NodePools(HttpApi api) {
        this.api = api;
    }

    public List<String> list() {
        return api.get("/v1/node/pools").send().listOf(Named.class).stream()
                .map(Named::name)
                .toList();
    }

    /** The names of the nodes in a pool. */
    public List<String> nodes(String pool) {
        return api.get("/v1/node/pool/{pool}/nodes", pool).send().listOf(Named.class).stream()
                .map(Named::name)
                .toList();
    }

    /** Creates a pool; does nothing if it exists. */
    public void create(String pool) {
        api.post("/v1/node/pools").json(Map.of("Name", pool)).send();
    }

    /**
     * Deletes a pool.
     *
     * @throws io.nonet.client.ApiException if it is built in, does not exist, or has nodes or jobs
     */
    public void delete(String pool) {
        api.delete("/v1/node/pool/{pool}", pool).send();
    }

    private record Named(String name) {}

    /** The names of those that are not built in and have no node. */
    public List<String> unused() {
        return list().stream()
                .filter(pool -> !BUILT_IN.contains(pool) && nodes(pool).isEmpty())
                .toList();
    }
}
