package io.nonet.trial.internal.observe;

import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.support.internal.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code allocations.pl} on a client. */
final class AllocationsScript {
    private static final String ALLOCATIONS = Resources.text(AllocationsScript.class, "allocations.pl");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private AllocationsScript() {}

    /**
     * The ids of the allocations that have a live process on a client, whatever Nomad believes.
     *
     * @throws MachineException if the machine is off
     */
    static Set<String> allocationsAlive(Machine client) {
        return run(client, List.of("processes")).collect(Collectors.toSet());
    }

    /** The lines that {@code allocations.pl} prints for these arguments. */
    static Stream<String> run(Machine client, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("perl", "-e", ALLOCATIONS, "--"));
        command.addAll(arguments);
        return client.run(LIMIT, "cannot look at its allocations", command).lines();
    }
}
