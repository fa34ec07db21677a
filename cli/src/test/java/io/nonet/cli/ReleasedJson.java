package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;

/** Compares JSON with what an earlier release wrote. */
public final class ReleasedJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ReleasedJson() {}

    /** Fails if a field of the released JSON is missing or has another value. New fields are allowed. */
    public static void requireKept(String released, String now) throws IOException {
        requireKept("", JSON.readTree(released), JSON.readTree(now));
    }

    private static void requireKept(String where, JsonNode released, JsonNode now) {
        if (released.isObject()) {
            released.fieldNames().forEachRemaining(name -> {
                assertThat(now.has(name)).as("%s/%s is there", where, name).isTrue();
                requireKept(where + "/" + name, released.get(name), now.get(name));
            });
        } else if (released.isArray()) {
            assertThat(now).as(where).hasSameSizeAs(released);
            for (int i = 0; i < released.size(); i++) {
                requireKept(where + "/" + i, released.get(i), now.get(i));
            }
        } else {
            assertThat(now).as(where).isEqualTo(released);
        }
    }
}
