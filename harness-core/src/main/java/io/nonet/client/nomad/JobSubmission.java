package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;

/**
 * Nomad's answer to a change of a job.
 *
 * @param evaluationId the evaluation that places it; empty for parameterized and periodic jobs, which are not placed
 * @param warnings Nomad's warnings; may be empty
 */
public record JobSubmission(
        @JsonProperty("EvalID") String evaluationId,
        @MayBeAbsent @JsonProperty("EvalCreateIndex") long evaluationIndex,
        long jobModifyIndex,
        @MayBeAbsent String warnings) {}
