package io.nonet.cli.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.internal.fault.Drift;
import io.nonet.chaos.link.Partition;
import io.nonet.operator.internal.FaultsInPlace;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FaultsCommandTest {
    private static final ActiveFault CUT =
            active("f1", NetworkFault.drop(Partition.oneWay(List.of("consul-0"), List.of("consul-1"))));
    private static final ActiveFault OFF = active("f2", new MachineFault("consul-2"));
    private static final Drift THERE = new Drift(OFF, "consul-2", false, Optional.empty());
    private static final Drift LOST = new Drift(OFF, "consul-2", true, Optional.empty());
    private static final Drift UNASKED = new Drift(OFF, "consul-2", false, Optional.of("consul-2: no way"));

    @Test
    void jsonNamesTheNodesThatHaveLostAFault() {
        assertThat(json(THERE)).endsWith(",\"adrift\":[]}]").doesNotContain("unasked");
        assertThat(json(LOST)).endsWith(",\"adrift\":[\"consul-2\"]}]");
        assertThat(json(LOST)).contains(",\"adrift\":[\"consul-1\"]},{\"id\":\"f2\"");
    }

    @Test
    void jsonNamesANodeThatCannotBeChecked() {
        String fault =
                FaultsCommand.json(List.of(OFF), List.of(), List.of(UNASKED)).toString();

        assertThat(fault).endsWith(",\"unasked\":[\"consul-2\"]}]").doesNotContain("adrift");
        assertThat(FaultsInPlace.warnings(List.of(), List.of(UNASKED)))
                .containsExactly("Cannot check whether f2 is still in place on consul-2: consul-2: no way");
    }

    @Test
    void warnsThatAProofIsOutOfDate() {
        assertThat(FaultsInPlace.warnings(List.of(), List.of(THERE))).isEmpty();
        assertThat(FaultsInPlace.warnings(List.of("consul-0", "consul-1"), List.of(LOST)))
                .containsExactly(
                        "Network faults are no longer in place on consul-0, consul-1, so their proof is out of date."
                                + " Restore them with nonet faults --reapply, or heal them.",
                        "f2 is no longer in place on consul-2, so its proof is out of date. Heal f2.");
    }

    @Test
    void warningGivesTheReason() {
        Drift drift = new Drift(OFF, "consul-2", true, Optional.empty(), Optional.of("its rules are gone"));

        assertThat(FaultsInPlace.warnings(List.of(), List.of(drift)))
                .singleElement()
                .asString()
                .contains("its rules are gone");
    }

    @Test
    void warnsOfNoProofThatNeverExisted() {
        ActiveFault unproved = new ActiveFault("f3", OFF.fault(), Instant.EPOCH, Optional.empty());

        assertThat(FaultsInPlace.warnings(List.of(), List.of(new Drift(unproved, "consul-2", true, Optional.empty()))))
                .containsExactly("f3 is no longer in place on consul-2. Heal f3.");
    }

    private static String json(Drift drift) {
        return FaultsCommand.json(List.of(CUT, OFF), List.of("consul-1"), List.of(drift))
                .toString();
    }

    private static ActiveFault active(String id, Fault fault) {
        return new ActiveFault(id, fault, Instant.EPOCH, Optional.of("no answer"));
    }
}
