package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.testing.FakePublisher;
import io.nonet.cluster.testing.ReleaseSite;
import java.security.SignatureException;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PgpKeyTest {
    private static final FakePublisher PUBLISHER = ReleaseSite.PUBLISHER;
    private static final byte[] LIST = "0123  consul.zip\n".getBytes(UTF_8);

    private final PgpKey key = new PgpKey(PUBLISHER.key());
    private final PgpKey hashicorp = new PgpKey(Trust.builtIn().hashicorpKey());

    @Test
    void acceptsAKeyFromAnyBlock() throws SignatureException {
        new PgpKey(hashicorp.armored() + key.armored()).verify(LIST, PUBLISHER.sign(LIST));
    }

    @Test
    void acceptsASignatureThatStartsWithZero() throws SignatureException {
        // One in 256 does, and a short key signs faster.
        FakePublisher quick = new FakePublisher(768);
        int usual = IntStream.range(0, 4)
                .map(number -> quick.sign(list(number)).length)
                .max()
                .orElseThrow();
        byte[] list = IntStream.iterate(0, number -> number + 1)
                .mapToObj(PgpKeyTest::list)
                .filter(one -> quick.sign(one).length < usual)
                .findFirst()
                .orElseThrow();
        new PgpKey(quick.key()).verify(list, quick.sign(list));
    }

    @Test
    void refusesAnotherFileAndAnotherKey() {
        assertThatThrownBy(() -> key.verify(list(1), PUBLISHER.sign(LIST))).isInstanceOf(SignatureException.class);
        assertThatThrownBy(() -> hashicorp.verify(LIST, PUBLISHER.sign(LIST))).isInstanceOf(SignatureException.class);
    }

    @Test
    void refusesEveryPartOfASignature() {
        byte[] whole = PUBLISHER.sign(LIST);
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> key.verify(LIST, part)).isInstanceOf(SignatureException.class);
        }
    }

    @Test
    void refusesAWebPage() {
        assertThatThrownBy(() -> key.verify(LIST, "<html>Please log in</html>".getBytes(UTF_8)))
                .hasMessage("the signature is not in OpenPGP's binary format");
    }

    @Test
    void readsHashicorpsKeyAndItsThreeSubkeysFromBothBlocks() {
        assertThat(hashicorp.blocks())
                .hasSize(2)
                .allSatisfy(block -> assertThat(block).hasSize(4));
    }

    @Test
    void aKeyCountsOnlyForWhatItSignedBeforeItExpired() throws SignatureException {
        PgpKey forADay = new PgpKey(PUBLISHER.key(true, Duration.ofDays(1)));
        byte[] late = PUBLISHER.sign(LIST, Duration.ofDays(2));

        forADay.verify(LIST, PUBLISHER.sign(LIST, Duration.ofHours(23)));
        assertThatThrownBy(() -> forADay.verify(LIST, late)).isInstanceOf(SignatureException.class);
        new PgpKey(forADay.armored() + PUBLISHER.key(true, Duration.ofDays(3))).verify(LIST, late);
    }

    @Test
    void refusesAKeyThatIsNotForSigningAndASignatureFromBeforeTheKey() {
        assertThatThrownBy(() -> new PgpKey(PUBLISHER.key(false, Duration.ZERO)).verify(LIST, PUBLISHER.sign(LIST)))
                .isInstanceOf(SignatureException.class);
        assertThatThrownBy(() -> key.verify(LIST, PUBLISHER.sign(LIST, Duration.ofDays(-1))))
                .isInstanceOf(SignatureException.class);
    }

    private static byte[] list(int number) {
        return Integer.toString(number).getBytes(UTF_8);
    }
}
