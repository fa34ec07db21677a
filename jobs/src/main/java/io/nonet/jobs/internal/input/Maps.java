package io.nonet.jobs.internal.input;

import java.util.LinkedHashMap;
import java.util.Map;

/** Combines maps. */
public final class Maps {
    private Maps() {}

    public static <T> Map<String, T> merged(Map<String, T> some, Map<String, T> more) {
        Map<String, T> all = new LinkedHashMap<>(some);
        all.putAll(more);
        return all;
    }
}
