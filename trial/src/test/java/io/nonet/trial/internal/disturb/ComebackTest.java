package io.nonet.trial.internal.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.TestingGroups;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComebackTest {
    /** No cluster shows this: Nomad has these settings from version 1.7 on. */
    @Test
    void aGroupThatAsksToStayOnItsClientDoesNotLackASpareOne() {
        Group group = TestingGroups.group("'Disconnect':{'LostAfter':3600000000000,'Replace':false}", "1.8.4");
        Away away = new Away("client", List.of());

        assertThat(group.waitsForItsClient()).isTrue();
        assertThat(Comeback.notMoved(group, 1, away, Optional.empty()).id()).isEqualTo("waits-for-client");
        assertThat(Comeback.notMoved(group, 1, away, Optional.of("no room")).id())
                .isEqualTo("no-spare-client");
    }
}
