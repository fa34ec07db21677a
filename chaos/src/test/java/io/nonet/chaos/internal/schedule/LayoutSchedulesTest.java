package io.nonet.chaos.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.internal.LinkProof;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutSchedulesTest {
    @ParameterizedTest
    @CsvSource({"NINE, false", "THREE, true", "THREE, false", "SINGLE, true", "SINGLE, false"})
    void eachDrawnFaultCanTakeEffect(Layout layout, boolean consul) {
        Topology topology = Topology.builder().layout(layout).consul(consul).build();
        ScheduleGenerator generator = new ScheduleGenerator(topology, Duration.ofMinutes(5), Weights.DEFAULT, 2);
        for (long seed = 0; seed < 20; seed++) {
            assertThat(generator.generate(seed).entries()).isNotEmpty().allSatisfy(entry -> {
                entry.fault().check(topology);
                if (entry.fault() instanceof NetworkFault network) {
                    assertThat(LinkProof.unseen(topology, network.links())).isEmpty();
                }
            });
        }
    }
}
