package io.nonet.junit;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import java.time.Duration;
import java.util.List;

/** Kills the processes of tasks, so that a reset waits for no {@code kill_timeout}. It also finds those that Nomad's servers have lost. */
final class TaskKill {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /**
     * Prints the processes that it kills: the children of Nomad's executors and of Docker's shims. It spares the container that holds a group's
     * network, without which Nomad could not remove that network's rules.
     */
    private static final String SCRIPT = """
        children() { parents=$(pgrep -d , "$@") && pgrep -a -P "$parents"; }
        tasks=$({
            children -f '^[^ ]*/nomad executor '
            children containerd-shim | grep -Ev '^[0-9]+ (/usr/bin/sleep infinity|/pause|runc .*)$'
        } | cut -d ' ' -f 1)
        [ -z "$tasks" ] || { echo $tasks; kill -KILL $tasks 2>/dev/null; }
        true
        """;

    private TaskKill() {}

    /** Returns a sentence for each client that had any. */
    static List<String> run(Cluster cluster, Machines machines) {
        return Parallel.byItem(
                        cluster.topology().nomadClients(),
                        client -> machines.of(client).run(LIMIT, "cannot end its tasks", List.of("sh", "-c", SCRIPT)))
                .entrySet()
                .stream()
                .filter(killed -> !killed.getValue().isBlank())
                .map(killed -> "processes of tasks on " + killed.getKey().name())
                .toList();
    }
}
