package io.nonet.jobs.internal.model;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes a copy of a job's JSON, at the blocks of its model. Blocks are found by their places, so after a change that moves some, those
 * of a model that was read earlier lead elsewhere.
 */
public final class JobEditor {
    private final ObjectNode json;

    public JobEditor(JobSpec spec) {
        this.json = spec.json();
    }

    /**
     * The JSON of a block, to change it.
     *
     * @throws IllegalArgumentException if the job has no such block
     */
    public ObjectNode at(Origin block) {
        if (json.at(block.pointer()) instanceof ObjectNode found) {
            return found;
        }
        throw new IllegalArgumentException("Expected a block at " + block.pointer() + ", found none");
    }

    /** The block that a field of a block holds, or those in its list; none if it is missing. */
    public List<ObjectNode> in(Origin block, String field) {
        JsonNode value = at(block).path(field);
        return (value.isArray() ? valuesOf(value) : Stream.of(value))
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** Takes blocks out of their lists. Those behind them move. */
    public void remove(List<Origin> blocks) {
        Set<JsonNode> unwanted = Collections.newSetFromMap(new IdentityHashMap<>());
        blocks.forEach(block -> unwanted.add(at(block)));
        blocks.stream()
                .map(block ->
                        json.withArray(JsonPointer.compile(block.pointer()).head()))
                .toList()
                .forEach(list -> {
                    List<JsonNode> kept = valuesOf(list)
                            .filter(block -> !unwanted.contains(block))
                            .toList();
                    list.removeAll().addAll(kept);
                });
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
