package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.link.internal.ListedService;
import io.nonet.jobs.internal.relay.Target;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardCommandTest {
    private static final Target ONE = new Target("one", "10.0.0.1", 80);
    private static final Target TWO = new Target("two", "10.0.0.2", 80);

    private final AtomicLong nanos = new AtomicLong();
    private final List<String> said = new ArrayList<>();
    private final InstanceChoice choice = new InstanceChoice(nanos::get, said::add);

    @Test
    void instancesTakeTurnsAndOnesThatAreGoneGetNothing() {
        assertThat(choice.inOrder()).isEmpty();

        choice.use(List.of(ONE, TWO));
        assertThat(firstChoices()).containsExactlyInAnyOrder(ONE, TWO);

        choice.use(List.of(TWO));
        assertThat(choice.inOrder()).containsExactly(TWO);
    }

    @Test
    void anInstanceThatFailedComesLastForAWhileAndIsNamedOnce() {
        choice.use(List.of(ONE, TWO));
        choice.failed(ONE, new ConnectException());
        choice.failed(ONE, new ConnectException());

        assertThat(List.of(choice.inOrder(), choice.inOrder())).containsOnly(List.of(TWO, ONE));
        assertThat(said).singleElement().asString().contains("10.0.0.1");

        nanos.set(Duration.ofSeconds(6).toNanos());
        assertThat(firstChoices()).contains(ONE);
    }

    @Test
    void consulComesBeforeNomadUnlessANamespaceIsGiven() {
        ListedService inConsul = new ListedService("web", Optional.empty());
        ListedService inDefault = new ListedService("web", Optional.of("default"));
        ListedService inApps = new ListedService("web", Optional.of("apps"));
        List<ListedService> known =
                List.of(inApps, inDefault, new ListedService("db", Optional.empty()), inConsul, inApps);

        assertThat(ForwardCommand.named(known, "web", null)).containsExactly(inConsul, inDefault, inApps);
        assertThat(ForwardCommand.named(known, "web", "apps")).containsExactly(inApps);
        assertThat(ForwardCommand.named(known, "db", "apps")).isEmpty();
    }

    private List<Target> firstChoices() {
        return Stream.generate(() -> choice.inOrder().get(0)).limit(2).toList();
    }
}
