package io.nonet.jobs.internal.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;

/**
 * Changes a copy of a job's JSON, at the blocks of its model. Blocks are found by their places, so after a change that moves some, those
 * of a model that was read earlier lead elsewhere.
 */
public final class JobEditor {
    private final ObjectNode json;

    public JobEditor(JobSpec spec) {
        this.json = spec.json();
    }

    /** @throws IllegalArgumentException if the job has no such block */
    public ObjectNode at(Origin block) {
        if (json.at(block.pointer()) instanceof ObjectNode found) {
            return found;
        }
        throw new IllegalArgumentException("Expected a block at " + block.pointer() + ", found none");
    }

    /** Replaces the text of a template, if this is another. */
    public void setText(TemplateBlock template, String text) {
        if (!text.equals(template.content().get().text())) {
            at(template.origin()).put("EmbeddedTmpl", text);
        }
    }

    /** The job with the changes so far. */
    public JobSpec spec() {
        return new JobSpec(json);
    }
}
