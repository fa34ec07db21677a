package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostPortsTest {
    private static final Topology NINE = Topology.nineNodes();

    @Test
    void moreNodesLeaveTheOthersTheirPorts() {
        HostPorts before = reserve(HostPorts.NONE, NINE, Set::of);
        HostPorts after = reserve(before, Topology.builder().nomadClients(5).build(), () -> numbers(before));

        assertThat(after.byTarget()).containsAllEntriesOf(before.byTarget()).hasSize(15 + 4);
        assertThat(after.byTarget().values()).doesNotHaveDuplicates();
    }

    @Test
    void aLaunchAtTheSameTimeGetsOthers() {
        List<Integer> both = new ArrayList<>();
        HostPorts.NONE.reserve(NINE, "nonet", Set::of, unsaved -> {
            both.addAll(numbers(unsaved));
            both.addAll(numbers(reserve(HostPorts.NONE, NINE, Set::of)));
        });
        assertThat(both).hasSize(30).doesNotHaveDuplicates();
    }

    @Test
    void givesUpThoseThatAnotherLaunchHasSavedMeanwhile() {
        Set<Integer> others = numbers(reserve(HostPorts.NONE, NINE, Set::of));
        AtomicBoolean areSaved = new AtomicBoolean();

        assertThat(numbers(reserve(HostPorts.NONE, NINE, () -> areSaved.getAndSet(true) ? others : Set.of())))
                .hasSize(15)
                .doesNotContainAnyElementsOf(others);
    }

    @Test
    void refusesIfAllAreTaken() {
        Set<Integer> all = IntStream.range(0, 65_536).boxed().collect(Collectors.toSet());
        assertThatThrownBy(() -> reserve(HostPorts.NONE, NINE, () -> all))
                .isInstanceOf(EnvironmentUnusableException.class);
    }

    @Test
    void readsEveryLabelThatItWrites() {
        Random random = new Random(1);
        for (int size = 0; size < 100; size++) {
            HostPorts ports = new HostPorts(IntStream.range(0, size)
                    .boxed()
                    .collect(Collectors.toMap(
                            n -> "node-" + n + ":" + random.nextInt(65_536), n -> random.nextInt(65_536))));
            assertThat(HostPorts.of(Map.of(Labels.PORTS, ports.label()))).isEqualTo(ports);
        }
    }

    private static HostPorts reserve(HostPorts known, Topology topology, Supplier<Set<Integer>> reserved) {
        AtomicReference<HostPorts> saved = new AtomicReference<>();
        known.reserve(topology, topology.name(), reserved, saved::set);
        return saved.get();
    }

    private static Set<Integer> numbers(HostPorts ports) {
        return Set.copyOf(ports.byTarget().values());
    }
}
