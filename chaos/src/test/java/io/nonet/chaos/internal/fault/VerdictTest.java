package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.observe.Verdict;
import org.junit.jupiter.api.Test;

class VerdictTest {
    @Test
    void aFaultWithoutEffectIsVacuous() {
        assertThat(new VacuousFaultException("it got through", new FaultException("it got through")).verdict())
                .isEqualTo(Verdict.VACUOUS);
    }

    @Test
    void anUnsupportedFaultIsUnsupported() {
        assertThat(new UnsupportedFaultException("no netem").verdict()).isEqualTo(Verdict.UNSUPPORTED);
    }
}
