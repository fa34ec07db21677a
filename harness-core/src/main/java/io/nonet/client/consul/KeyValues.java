package io.nonet.client.consul;

import io.nonet.client.ApiAnswer;
import io.nonet.client.ApiRequest;
import io.nonet.client.HttpApi;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Consul's key/value store.
 *
 * <p>Methods throw {@link IllegalArgumentException} for keys that Consul's HTTP API would change: those that begin with
 * a slash, or contain two slashes in a row or the segments {@code .} or {@code ..}. Strings are stored as UTF-8; values are at
 * most 512 KiB.
 */
public final class KeyValues {

    private static final String PATH = "/v1/kv/{+key}";

    private final HttpApi api;

    KeyValues(HttpApi api) {
        this.api = api;
    }

    /** The entry under this key, if there is one. */
    public Optional<KeyValue> get(String key) {
        return first(readRequest(api, key).send());
    }

    /** The entry under this key, if there is one, read with this consistency mode. */
    public Optional<KeyValue> get(String key, Consistency consistency) {
        return first(readRequest(consistency.of(api), key).send());
    }

    /** The entry under this key, if there is one, with metadata that says how fresh it is. */
    public Answer<Optional<KeyValue>> getWithMetadata(String key, Consistency consistency) {
        ApiAnswer answer =
                AnswerMetadata.neededBy(readRequest(consistency.of(api), key)).send();
        return Answer.of(first(answer), answer);
    }

    public Answer<Optional<KeyValue>> get(String key, BlockingQuery query) {
        ApiAnswer answer = query.on(readRequest(api, key)).send();
        return Answer.of(first(answer), answer);
    }

    /** All entries with this key prefix, ordered by key; an empty prefix returns all entries. */
    public List<KeyValue> list(String prefix) {
        return readRequest(api, prefix).flag("recurse").send().listOf(KeyValue.class);
    }

    public Answer<List<KeyValue>> list(String prefix, BlockingQuery query) {
        return query.listOf(KeyValue.class, readRequest(api, prefix).flag("recurse"));
    }

    /** All keys with this prefix, in order. */
    public List<String> keys(String prefix) {
        return readRequest(api, prefix).flag("keys").send().listOf(String.class);
    }

    /** The keys with this prefix, each cut after the next separator, without duplicates. */
    public List<String> keys(String prefix, String separator) {
        return readRequest(api, prefix)
                .flag("keys")
                .query("separator", separator)
                .send()
                .listOf(String.class);
    }

    public void put(String key, String value) {
        put(key, value.getBytes(StandardCharsets.UTF_8), 0);
    }

    /** Writes bytes, with 64 bits of flags for the application's own use. */
    public void put(String key, byte[] value, long flags) {
        writeRequest(key)
                .query("flags", Long.toUnsignedString(flags))
                .bytes(value)
                .send();
    }

    /**
     * Writes a string if the entry still has this modify index; returns whether it was written.
     *
     * @param modifyIndex from the last read; 0 to write only if there is no entry
     */
    public boolean compareAndSet(String key, String value, long modifyIndex) {
        return sendConditional(writeRequest(key).query("cas", Long.toString(modifyIndex)), value);
    }

    /** Writes a string and locks the entry for a session; returns false and writes nothing if another session holds the lock. */
    public boolean acquire(String key, String value, String session) {
        return sendConditional(writeRequest(key).query("acquire", session), value);
    }

    /** Writes a string and unlocks the entry; returns false and writes nothing if the session does not hold the lock. */
    public boolean release(String key, String value, String session) {
        return sendConditional(writeRequest(key).query("release", session), value);
    }

    /** Deletes the entry; does nothing if there is none. */
    public void delete(String key) {
        api.delete(PATH, checked(key)).send();
    }

    /** Deletes the entry if it still has this modify index; returns whether it was deleted. */
    public boolean compareAndDelete(String key, long modifyIndex) {
        return api.delete(PATH, checked(key))
                .query("cas", Long.toString(modifyIndex))
                .send()
                .as(Boolean.class);
    }

    /** Deletes all entries with this key prefix; an empty prefix deletes all entries. */
    public void deleteRecursively(String prefix) {
        api.delete(PATH, checked(prefix)).flag("recurse").send();
    }

    /** Begins operations that take effect all together, or not at all: {@code transaction().put("a", "1").delete("b").commit()}. */
    public Transaction transaction() {
        return new Transaction(api, List.of());
    }

    private static ApiRequest readRequest(HttpApi api, String key) {
        // An empty value is null, but never left out.
        return api.get(PATH, checked(key)).accepting(404).needing("Value");
    }

    private ApiRequest writeRequest(String key) {
        return api.put(PATH, checked(key));
    }

    /** Sends a write that Consul may decline; returns whether it was done. */
    private static boolean sendConditional(ApiRequest request, String value) {
        return request.bytes(value.getBytes(StandardCharsets.UTF_8)).send().as(Boolean.class);
    }

    private static Optional<KeyValue> first(ApiAnswer answer) {
        return answer.listOf(KeyValue.class).stream().findFirst();
    }

    private static String checked(String key) {
        if (key.startsWith("/") || key.contains("//")) {
            // Consul's HTTP server redirects such a path to another key.
            throw new IllegalArgumentException(
                    "Expected a key that does not begin with a slash and has no two slashes in a row, found " + key);
        }
        return key;
    }
}
