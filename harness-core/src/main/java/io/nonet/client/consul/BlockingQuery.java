package io.nonet.client.consul;

import io.nonet.client.ApiAnswer;
import io.nonet.client.ApiRequest;
import io.nonet.client.internal.GoDuration;
import java.time.Duration;
import java.util.List;

/**
 * A blocking query: Consul answers when the data has changed since an index, or when the wait time is over.
 *
 * <p>Begin a loop with {@link #starting} and continue with {@link #after} each answer. The same data may come twice: Consul also
 * answers when the time is over, and when other data under the same index has changed.
 *
 * <p>The leader answers it, whichever agent you ask. Only in mode {@link Consistency#STALE} does a follower wait for the change
 * itself. The health of a service is an exception: by default Consul streams it from any server, in any mode. If that server is behind, the
 * answer has a lower index than the query.
 *
 * @param index the index to wait on; 0 answers at once
 * @param longest the wait time, at most 10 min; Consul may add up to a sixteenth
 */
public record BlockingQuery(long index, Duration longest) {

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** @throws IllegalArgumentException when the index is negative, or the wait not between 1 ms and 10 min */
    public BlockingQuery {
        if (index < 0 || longest.toMillis() < 1 || longest.compareTo(LIMIT) > 0) {
            throw new IllegalArgumentException("Expected an index from 0 and a wait from 1 ms to 10 min, found index "
                    + index + " and wait " + longest);
        }
    }

    /** The first query of a loop: it answers at once. */
    public static BlockingQuery starting(Duration longest) {
        return new BlockingQuery(0, longest);
    }

    /**
     * The next query of a loop, by the rules of Consul's documentation: an index that went backwards (restored snapshot, new
     * cluster) is reset to 0, and an index of 0 counts as 1, so that the loop does not spin.
     */
    public BlockingQuery after(AnswerMetadata metadata) {
        return after(metadata.index());
    }

    /** Returns the next query of a loop after an answer of this index. */
    public BlockingQuery after(long answered) {
        return new BlockingQuery(answered < index ? 0 : Math.max(1, answered), longest);
    }

    ApiRequest on(ApiRequest request) {
        return AnswerMetadata.neededBy(request)
                .query("index", Long.toString(index))
                .query("wait", GoDuration.format(longest))
                .extraTimeout(longest.plus(longest.dividedBy(16)));
    }

    /** Sends a request for a list as this query. */
    <T> Answer<List<T>> listOf(Class<T> type, ApiRequest request) {
        ApiAnswer answer = on(request).send();
        return Answer.of(answer.listOf(type), answer);
    }
}
