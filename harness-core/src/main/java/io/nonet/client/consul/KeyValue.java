package io.nonet.client.consul;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.nonet.client.internal.MayBeAbsent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * An entry of the key/value store.
 *
 * @param base64 the value as Consul sends it; use {@link #text} or {@link #bytes}
 * @param flags 64 unsigned bits for the application's own use
 * @param session the session that holds the lock; empty if there is none
 * @param lockIndex how often the entry has been acquired
 */
public record KeyValue(
        String key,
        @MayBeAbsent @JsonProperty("Value") String base64,

        @MayBeAbsent @JsonDeserialize(using = UnsignedReader.class)
        long flags,

        @MayBeAbsent String session,
        long createIndex,
        long modifyIndex,
        long lockIndex) {

    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** The value; a new array at each call. */
    public byte[] bytes() {
        return Base64.getDecoder().decode(base64);
    }

    /** Leaves out the value, which may be a secret. */
    @Override
    public String toString() {
        return "KeyValue[key=" + key + ", " + bytes().length + " bytes, modifyIndex=" + modifyIndex + "]";
    }

    /** Reads all of Go's uint64 into a long's 64 bits; {@code consul lock} marks its semaphores with flags beyond 2^63. */
    static final class UnsignedReader extends JsonDeserializer<Long> {

        @Override
        public Long deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return parser.getBigIntegerValue().longValue();
        }

        @Override
        public Long getNullValue(DeserializationContext context) {
            return 0L;
        }
    }
}
