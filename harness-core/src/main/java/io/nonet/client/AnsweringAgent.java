package io.nonet.client;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Names the agent that answers a client's calls, and raises the error if a response lacks required fields.
 *
 * @param name such as {@code Nomad 1.6.3}; asked for each error, since an agent may be upgraded
 * @param listener learns of each such error before it is thrown
 */
record AnsweringAgent(Supplier<String> name, Consumer<UnexpectedAnswerException> listener) {

    static final AnsweringAgent UNKNOWN = new AnsweringAgent(() -> "the agent", failure -> {});

    /** Throws an {@link UnexpectedAnswerException} if a field is missing. */
    void requireNoneMissing(ApiCallName call, Collection<String> missing) {
        if (!missing.isEmpty()) {
            UnexpectedAnswerException failure = new UnexpectedAnswerException(call, name.get(), List.copyOf(missing));
            listener.accept(failure);
            throw failure;
        }
    }
}
