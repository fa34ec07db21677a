package io.nonet.scenarios.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Machine;
import io.nonet.cluster.MachineException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Perl scripts of this package, which run on the cluster's machines. */
final class Scripts {
    private static final String ALLOCATIONS = text("allocations.pl");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private Scripts() {}

    static String text(String name) {
        try (InputStream script = Scripts.class.getResourceAsStream(name)) {
            return new String(requireNonNull(script, name).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the script " + name, e);
        }
    }

    /**
     * The ids of the allocations that have a live process on a client, whatever Nomad believes.
     *
     * @throws MachineException if the machine is off
     */
    static Set<String> allocationsAlive(Machine client) {
        return allocations(client, List.of("processes")).collect(Collectors.toSet());
    }

    /** The lines that {@code allocations.pl} prints for these arguments. */
    static Stream<String> allocations(Machine client, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("perl", "-e", ALLOCATIONS, "--"));
        command.addAll(arguments);
        return client.run(LIMIT, "cannot look at its allocations", command).lines();
    }
}
