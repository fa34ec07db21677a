package io.nonet.trial.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.trial.internal.change.Lookups.Query;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LookupsTest {
    private final Map<String, String> errors = new ConcurrentHashMap<>();

    private Query query(String client, String service) {
        return new Query(client, service, () -> Optional.ofNullable(errors.get(client + " " + service)));
    }

    @Test
    void eachLookupThatHasWorkedMustWorkAgain() {
        errors.put("one mail", "NXDOMAIN");
        Lookups lookups = new Lookups(
                        List.of(query("one", "cart"), query("one", "mail"), query("two", "cart"), query("two", "mail")))
                .working();

        assertThat(lookups.failure()).isEmpty();

        errors.put("one cart", "SERVFAIL");
        errors.put("two mail", "no instance");

        assertThat(lookups.failure().orElseThrow())
                .containsSubsequence("one", "cart with SERVFAIL", "two", "mail with no instance")
                .doesNotContain("NXDOMAIN");
    }

    @Test
    void aLimitThatOnlyNonetsBurstMeetsIsNoFailure() {
        AtomicInteger calls = new AtomicInteger();
        Lookups lookups = new Lookups(List.of(
                new Query("one", "cart", () -> calls.incrementAndGet() > 10 ? Optional.of("429") : Optional.empty())));

        assertThat(lookups.failure()).isEmpty();
        assertThat(lookups.underLoad().orElseThrow()).contains("429");
    }

    @ParameterizedTest
    @CsvSource({"0, 2, true", "0, 0, false", "3, 0, false", "4, 0, false"})
    void onlyAnAnswerWithAnAddressCounts(byte code, byte answers, boolean works) throws IOException {
        try (DatagramSocket agent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            agent.setSoTimeout(5000);
            CompletableFuture<Optional<String>> error = CompletableFuture.supplyAsync(
                    () -> Lookups.byDns((InetSocketAddress) agent.getLocalSocketAddress(), "cart.service.consul"));
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            agent.receive(packet);
            packet.getData()[3] = code;
            packet.getData()[7] = answers;
            agent.send(packet);

            assertThat(error.join().isEmpty()).isEqualTo(works);
        }
    }
}
