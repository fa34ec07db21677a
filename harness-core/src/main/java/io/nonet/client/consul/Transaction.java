package io.nonet.client.consul;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import io.nonet.client.internal.MayBeAbsent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Operations on Consul's key/value store that take effect all together, or not at all. Those that have a name of {@link KeyValues} mean the
 * same, but fail the transaction where that would return false or nothing.
 *
 * <p>Immutable: each method returns a transaction with one more operation, and only {@link #commit} sends it.
 */
public final class Transaction {
    private final HttpApi api;
    private final List<ObjectNode> operations;

    Transaction(HttpApi api, List<ObjectNode> operations) {
        this.api = api;
        this.operations = operations;
    }

    public Transaction get(String key) {
        return and(operation("get", key));
    }

    /** Reads the entries with this key prefix, of which there may be none. Consul refuses an empty prefix. */
    public Transaction list(String prefix) {
        return and(operation("get-tree", prefix));
    }

    public Transaction put(String key, String value) {
        return and(write("set", key, value));
    }

    public Transaction compareAndSet(String key, String value, long modifyIndex) {
        return and(write("cas", key, value).put("Index", modifyIndex));
    }

    public Transaction acquire(String key, String value, String session) {
        return and(write("lock", key, value).put("Session", session));
    }

    public Transaction release(String key, String value, String session) {
        return and(write("unlock", key, value).put("Session", session));
    }

    public Transaction delete(String key) {
        return and(operation("delete", key));
    }

    public Transaction compareAndDelete(String key, long modifyIndex) {
        return and(operation("delete-cas", key).put("Index", modifyIndex));
    }

    public Transaction deleteRecursively(String prefix) {
        return and(operation("delete-tree", prefix));
    }

    /** Fails the transaction unless the entry has this modify index. */
    public Transaction checkIndex(String key, long modifyIndex) {
        return and(operation("check-index", key).put("Index", modifyIndex));
    }

    /** Fails the transaction unless this session holds the entry's lock. */
    public Transaction checkSession(String key, String session) {
        return and(operation("check-session", key).put("Session", session));
    }

    /** Fails the transaction if there is such an entry. */
    public Transaction checkNotExists(String key) {
        return and(operation("check-not-exists", key));
    }

    /**
     * Sends the transaction.
     *
     * @return the entries that it has read, written or checked, in order; only those that it has read have their values
     * @throws io.nonet.client.ApiException with status 409 if Consul has rolled it back; the message has each failed operation's position,
     *     from 0, and its reason
     */
    public List<KeyValue> commit() {
        return api
                .put("/v1/txn")
                .json(operations.stream()
                        .map(operation -> Map.of("KV", operation))
                        .toList())
                .send()
                .as(Committed.class)
                .results()
                .stream()
                .map(Result::entry)
                .toList();
    }

    private Transaction and(ObjectNode operation) {
        return new Transaction(
                api, Stream.concat(operations.stream(), Stream.of(operation)).toList());
    }

    private static ObjectNode write(String verb, String key, String value) {
        return operation(verb, key).put("Value", value.getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode operation(String verb, String key) {
        return Json.object().put("Verb", verb).put("Key", key);
    }

    private record Committed(@MayBeAbsent List<Result> results) {}

    private record Result(@JsonProperty("KV") KeyValue entry) {}
}
