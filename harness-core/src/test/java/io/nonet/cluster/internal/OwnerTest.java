package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OwnerTest {
    @Test
    void thisProcessIsAlive() {
        assertThat(Owner.current().isAlive()).isTrue();
    }

    @Test
    void aLaterProcessWithTheSameIdIsNotTheOwner() {
        Owner current = Owner.current();
        assertThat(new Owner(current.host(), current.process(), current.startedMillis() - 1010).isAlive())
                .isFalse();
    }

    @Test
    void aProcessOfAnotherHostCountsAsAlive() {
        assertThat(new Owner("another-host", 1, 1).isAlive()).isTrue();
    }

    @Test
    void parsesItsOwnFormat() {
        assertThat(Owner.parse(Owner.current().toString())).contains(Owner.current());
    }

    @Test
    void ignoresOtherTexts() {
        assertThat(Owner.parse("")).isEmpty();
        assertThat(Owner.parse("host/x/1")).isEmpty();
        assertThat(Owner.parse("host/1")).isEmpty();
    }

    @Test
    void staysAliveWhenTheClockIsSet() {
        Owner current = Owner.current();

        assertThat(List.of(-3600, -1, 1, 86_400))
                .allMatch(seconds -> new Owner(
                                current.host(), current.process(), current.startedMillis() + seconds * 1000L)
                        .isAlive());
    }
}
