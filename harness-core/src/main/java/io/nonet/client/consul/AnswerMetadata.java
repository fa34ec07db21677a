package io.nonet.client.consul;

import io.nonet.client.ApiAnswer;
import io.nonet.client.ApiRequest;

/**
 * The metadata that Consul sends with an answer, in its response headers.
 *
 * @param index the Raft index of the data, for the next {@link BlockingQuery}
 * @param knownLeader whether the server that answered knew a leader
 * @param lastContactMillis how long ago that server heard from the leader; 0 for the leader itself
 */
public record AnswerMetadata(long index, boolean knownLeader, long lastContactMillis) {

    private static final String INDEX = "X-Consul-Index";
    private static final String KNOWN_LEADER = "X-Consul-KnownLeader";
    private static final String LAST_CONTACT = "X-Consul-LastContact";

    /** Makes a request require the headers. */
    static ApiRequest neededBy(ApiRequest request) {
        return request.needingHeaders(INDEX, KNOWN_LEADER, LAST_CONTACT);
    }

    /** The metadata of the answer to a request that {@linkplain #neededBy needs} it, after its body was parsed. */
    static AnswerMetadata of(ApiAnswer answer) {
        return new AnswerMetadata(
                number(answer, INDEX),
                Boolean.parseBoolean(answer.header(KNOWN_LEADER).orElseThrow()),
                number(answer, LAST_CONTACT));
    }

    private static long number(ApiAnswer answer, String header) {
        return Long.parseLong(answer.header(header).orElseThrow());
    }
}
