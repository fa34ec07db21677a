package io.nonet.client;

import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The agent reported success, but the answer is not what its API documents, or lacks {@linkplain #missingFields fields}. */
public final class UnexpectedAnswerException extends ClientException implements Judged {

    private static final long serialVersionUID = 1L;

    private final String[] missingFields;

    UnexpectedAnswerException(ApiCallName call, String expected, String found, @Nullable Throwable cause) {
        super(call, "was expected to answer " + expected + ", but answered " + found, cause);
        this.missingFields = new String[0];
    }

    UnexpectedAnswerException(ApiCallName call, String agent, List<String> missingFields) {
        super(
                call,
                "was answered by " + agent + " without " + (missingFields.size() == 1 ? "the field " : "the fields ")
                        + String.join(", ", missingFields) + ", which Nonet needs. This is not your fault: Nonet does"
                        + " not understand this version's API. Run nonet selftest to see what works with it.",
                null);
        this.missingFields = missingFields.toArray(String[]::new);
    }

    /**
     * All fields and headers that Nonet needs and the answer lacks, each once; empty if something else is wrong with the answer.
     *
     * <p>A field has its name in JSON, with its path from the answer's object, or from an element if the answer is a list or map.
     * {@code []} stands for the elements of a list, and {@code *} for the keys of a map: {@code TaskStates.*.Events[].Type}.
     */
    public List<String> missingFields() {
        return List.of(missingFields);
    }

    /** Inconclusive if fields are missing: that shows nothing about the cluster or a job. */
    @Override
    public Verdict verdict() {
        return isIncompleteAnswer() ? Verdict.INCONCLUSIVE : Verdict.FAILED;
    }

    @Override
    public boolean isIncompleteAnswer() {
        return missingFields.length > 0;
    }
}
