package io.nonet.client.nomad;

import io.nonet.client.internal.MayBeAbsent;
import java.util.Map;

/** A Nomad variable with its items. */
public record Variable(
        String namespace,
        String path,
        long createIndex,
        long modifyIndex,
        @MayBeAbsent Map<String, String> items) {
    public Variable {
        items = Map.copyOf(items);
    }

    /** Leaves out the items, which may be secrets. */
    @Override
    public String toString() {
        return "Variable[path=" + path + ", " + items.size() + " items, modifyIndex=" + modifyIndex + "]";
    }
}
