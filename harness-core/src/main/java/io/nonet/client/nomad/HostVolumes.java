package io.nonet.client.nomad;

import io.nonet.client.HttpApi;
import java.util.List;

/** Nomad's dynamic host volumes, from version 1.10 on. Those in a client's configuration are not among them. */
public final class HostVolumes {
    private final HttpApi api;

    HostVolumes(HttpApi api) {
        this.api = api;
    }

    public List<Volume> list() {
        return api.get("/v1/volumes").query("type", "host").send().listOf(Volume.class);
    }

    /**
     * Deletes a volume with its data, from version 1.10.2 on also if its node is gone.
     *
     * @throws io.nonet.client.ApiException if an allocation uses it, or its client does not answer
     */
    public void delete(String id) {
        api.delete("/v1/volume/host/{volume}", id).query("force", "true").send();
    }

    /** A volume as it appears in lists. */
    public record Volume(String id, String namespace, String name) {}
}
