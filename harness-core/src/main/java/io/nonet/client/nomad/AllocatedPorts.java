package io.nonet.client.nomad;

import io.nonet.client.internal.MayBeAbsent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The parts of an allocation that have its ports. */
record AllocatedPorts(Resources allocatedResources) {

    /** The ports of its tasks, and then those of its group. */
    Stream<Port> all() {
        Shared shared = allocatedResources.shared();
        Stream<Network> ofTasks =
                allocatedResources.tasks().values().stream().flatMap(task -> task.networks().stream());
        return Stream.concat(
                Stream.concat(ofTasks, shared.networks().stream()).flatMap(Network::ports), shared.ports().stream());
    }

    record Resources(Map<String, Task> tasks, Shared shared) {}

    record Task(@MayBeAbsent List<Network> networks) {}

    record Shared(@MayBeAbsent List<Network> networks, List<Port> ports) {}

    /** From Nomad 1.8 on, a network's empty fields are left out. */
    record Network(
            @MayBeAbsent List<Port> reservedPorts,
            @MayBeAbsent List<Port> dynamicPorts) {
        Stream<Port> ports() {
            return Stream.concat(reservedPorts.stream(), dynamicPorts.stream());
        }
    }

    /** @param to the port inside its bridge network or container; not above 0 if that is the same */
    record Port(String label, int value, @MayBeAbsent int to) {}
}
