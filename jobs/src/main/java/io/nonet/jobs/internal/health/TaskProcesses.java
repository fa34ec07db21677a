package io.nonet.jobs.internal.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import io.nonet.jobs.internal.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks at the processes of tasks on their client's machine, whatever Nomad knows of them. */
public final class TaskProcesses {
    private static final String SCRIPT = Resources.text(TaskProcesses.class, "tasks.pl");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final JsonMapper JSON = new JsonMapper();

    private TaskProcesses() {}

    /**
     * Whether Nomad has lost track of an allocation that has not ended. A client that is cut off keeps its tasks, so only its machine can
     * rule that out: it is off, or has no process of them.
     */
    public static boolean mayRunUnseen(Cluster cluster, Allocation allocation) {
        if (!Set.of("unknown", "lost").contains(allocation.clientStatus())) {
            return false;
        }
        Optional<Machine> machine = cluster.machines().stream()
                .filter(found -> found.node().name().equals(allocation.nodeName()))
                .findFirst();
        if (machine.isEmpty()) {
            return false;
        }
        try {
            return !ask(machine.get(), List.of("tasks", allocation.id())).isEmpty();
        } catch (MachineException e) {
            return machine.get().isUp() || machine.get().silence().isPresent();
        }
    }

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
