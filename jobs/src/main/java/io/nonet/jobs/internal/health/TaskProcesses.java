package io.nonet.jobs.internal.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.support.internal.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Looks at the processes of tasks on their client's machine. What it finds may differ from what Nomad believes. */
public final class TaskProcesses {
    private static final String SCRIPT = Resources.text(TaskProcesses.class, "tasks.pl");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final JsonMapper JSON = new JsonMapper();

    private TaskProcesses() {}

    /**
     * Runs {@code tasks.pl}, whose output has secrets. Unlike {@link Machine#run}, it puts nothing of that into an error.
     *
     * @throws MachineException if the client is off, or cannot tell
     */
    public static JsonNode ask(Machine client, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("perl", "-e", SCRIPT, "--"));
        command.addAll(arguments);
        ExecResult result = client.exec(LIMIT, command);
        if (!result.succeeded()) {
            throw new MachineException(
                    client.node().name(), "cannot look at its tasks: exit code " + result.exitCode());
        }
        try {
            return JSON.readTree(result.stdout());
        } catch (JsonProcessingException quotesTheOutput) {
            throw new MachineException(client.node().name(), "cannot look at its tasks: expected JSON");
        }
    }
}
