package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class ForwardProxyTest {
    private final Set<Integer> used = new HashSet<>();

    @Test
    void takesDifferentNumbersForProxiesThatRunAtOnce() {
        assertThat(ForwardProxy.takeLowestFree(used)).isZero();
        assertThat(ForwardProxy.takeLowestFree(used)).isEqualTo(1);
    }

    @Test
    void takesTheLowestFreeNumberAgain() {
        int first = ForwardProxy.takeLowestFree(used);
        ForwardProxy.takeLowestFree(used);
        used.remove(first);
        assertThat(ForwardProxy.takeLowestFree(used)).isEqualTo(first);
        assertThat(ForwardProxy.takeLowestFree(used)).isEqualTo(2);
    }
}
