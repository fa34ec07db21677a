package io.nonet.cluster.internal.reset;

import static io.nonet.client.internal.JsonNodes.forEachField;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.NomadClient;

/**
 * Gives Nomad's scheduler the settings that it began with. It works on JSON, since Nomad replaces all settings at once, and a newer one has
 * fields that Nonet does not know.
 *
 * @param initial of {@code AgentTimers.initialScheduler}; a setting that it lacks stays as it is
 */
public record SchedulerReset(NomadClient nomad, JsonNode initial) {
    private static final String PATH = "/v1/operator/scheduler/configuration";

    public boolean isNeeded() {
        ObjectNode current = current();
        return !restored(current, initial).equals(current);
    }

    public void run() {
        nomad.api().put(PATH).json(restored(current(), initial)).send();
    }

    /** Stops all scheduling until the next {@link #run}. */
    public void pause() {
        nomad.api().put(PATH).json(current().put("PauseEvalBroker", true)).send();
    }

    private ObjectNode current() {
        ObjectNode settings = nomad.api().get(PATH).send().as(Answer.class).schedulerConfig();
        settings.remove("CreateIndex");
        settings.remove("ModifyIndex");
        return settings;
    }

    /** Adds no field, so that the result is equal to the settings of an older Nomad, too. */
    private static ObjectNode restored(ObjectNode current, JsonNode initial) {
        ObjectNode restored = current.deepCopy();
        forEachField(current, (name, value) -> {
            if (value instanceof ObjectNode nested) {
                restored.set(name, restored(nested, initial.path(name)));
            } else if (initial.has(name)) {
                restored.set(name, initial.get(name));
            }
        });
        return restored;
    }

    private record Answer(ObjectNode schedulerConfig) {}
}
