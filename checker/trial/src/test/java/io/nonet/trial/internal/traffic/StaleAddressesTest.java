package io.nonet.trial.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.relay.Target;
import io.nonet.trial.internal.round.Group;
import java.util.List;
import org.junit.jupiter.api.Test;

class StaleAddressesTest {
    private static final Target OLD = new Target("old", "10.0.0.1", 80);
    private static final Target NEW = new Target("new", "10.0.0.2", 80);

    private List<Target> listed = List.of(OLD, NEW);
    private boolean isLate = true;
    private long nanos;
    private final StaleAddresses addresses = new StaleAddresses(() -> listed, () -> isLate, () -> nanos);

    @Test
    void aLateCallerKeepsAnAddressForAMoment() {
        addresses.get();
        listed = List.of(NEW);

        nanos += Group.CALLERS_LAG.toNanos();
        assertThat(addresses.get()).containsExactly(OLD, NEW);
        nanos++;
        assertThat(addresses.get()).containsExactly(NEW);
    }

    @Test
    void anOutageIsNotHidden() {
        addresses.get();
        listed = List.of();

        assertThat(addresses.get()).isEmpty();
    }

    @Test
    void otherCallersFollowTheCatalog() {
        addresses.get();
        listed = List.of(NEW);
        isLate = false;

        assertThat(addresses.get()).containsExactly(NEW);
    }
}
