package io.nonet.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RedactionTest {
    @Test
    void removesKnownSecretsEverywhere() {
        assertThat(Redaction.of(List.of("k3y+/=", "other")).apply("encrypt = \"k3y+/=\" k3y+/=other"))
                .isEqualTo("encrypt = \"[redacted]\" [redacted][redacted]");
    }

    @Test
    void removesTheLongerOfTwoSecretsWithTheSameBeginning() {
        assertThat(Redaction.of(List.of("abc", "abcdef")).apply("abcdef")).isEqualTo("[redacted]");
    }

    @Test
    void leavesNothingOfSecretsThatOverlap() {
        assertThat(Redaction.of(List.of("first-shared", "shared-second")).apply("a first-shared-second b"))
                .isEqualTo("a [redacted] b");
    }

    @Test
    void removesWhatACutHasLeftAtTheStartOfAText() {
        Redaction redaction = Redaction.of(List.of("first-shared", "red-second"));

        assertThat(redaction.applyToEnd("shared-second b")).isEqualTo("[redacted] b");
        assertThat(redaction.applyToEnd("a shared b")).isEqualTo("a shared b");
        assertThat(redaction.applyToEnd("AAAA\n-----END EC PRIVATE KEY-----\nfirst-shared"))
                .isEqualTo("[redacted private key]\n[redacted]");
    }

    @Test
    void isSafeToRepeat() {
        Redaction redaction = Redaction.of(List.of("acted", "hunter2"));
        assertThat(redaction.apply(redaction.apply("hunter2 acted"))).isEqualTo("[redacted] [redacted]");
    }

    @Test
    void removesTheBeginningOfASecretOnlyWhereATextWasCutOff() {
        Redaction redaction = Redaction.of(List.of("payment-service-8f3a91c2"));
        String filler = "x".repeat(200);

        assertThat(redaction.apply("a payment-service-8f… b payment-serv … [cut] c payment-s..."))
                .isEqualTo("a [redacted]… b [redacted] … [cut] c [redacted]...");
        assertThat(redaction.apply(filler + "payment-service-8f")).isEqualTo(filler + "[redacted]");
        assertThat(redaction.apply("payment-service")).isEqualTo("payment-service");
    }

    @Test
    void observationKeepsTheNameOfItsNode() {
        assertThat(Redaction.of(List.of("east", "hunter2"))
                        .applyTo(new Observation.LogLine("east-0", "nomad", "hunter2")))
                .isEqualTo(new Observation.LogLine("east-0", "nomad", "[redacted]"));
    }

    @Test
    void ignoresBlankSecrets() {
        assertThat(Redaction.of(List.of("", " ")).apply("a b")).isEqualTo("a b");
    }

    @Test
    void removesAllKindsOfPrivateKeysButNoCertificates() {
        String certificate = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";
        for (String kind : List.of("PRIVATE KEY", "EC PRIVATE KEY", "RSA PRIVATE KEY", "ENCRYPTED PRIVATE KEY")) {
            String key = "-----BEGIN %s-----\nMIGH\nAgEA\n-----END %s-----\n".formatted(kind, kind);
            assertThat(Redaction.PRIVATE_KEYS.apply(certificate + key + "between\n" + key + certificate))
                    .isEqualTo(certificate + "[redacted private key]\nbetween\n[redacted private key]\n" + certificate);
        }
    }

    @Test
    void removesAPrivateKeyInJson() {
        assertThat(Redaction.PRIVATE_KEYS.apply(
                        "{\"key\":\"-----BEGIN PRIVATE KEY-----\\nMIGH\\n-----END PRIVATE KEY-----\\n\"}"))
                .isEqualTo("{\"key\":\"[redacted private key]\\n\"}");
    }

    @Test
    void removesAPrivateKeyThatIsCutOff() {
        assertThat(Redaction.PRIVATE_KEYS.apply("log -----BEGIN EC PRIVATE KEY-----\nMIGH"))
                .isEqualTo("log [redacted private key]");
    }

    @Test
    void isFastForManyIncompleteKeys() {
        assertThat(Redaction.PRIVATE_KEYS.apply("-----BEGIN PRIVATE KEY-----\n".repeat(20_000)))
                .isEqualTo("[redacted private key]");
    }

    @Test
    void doesNotShowItsSecrets() {
        assertThat(Redaction.of(List.of("k3y"))).hasToString("Redaction[1 secrets]");
    }

    @Test
    void removesThePasswordOfBasicAuthentication() {
        assertThat(Redaction.of(List.of("hunter2-hunter2")).apply("Basic dXNlcjpodW50ZXIyLWh1bnRlcjI= is refused"))
                .isEqualTo("Basic [redacted] is refused");
    }

    @Test
    void leavesNoBitOfASecretInBase64() {
        Random random = new Random(5);
        for (int i = 0; i < 5000; i++) {
            String secret = letters(random, 4 + random.nextInt(random.nextBoolean() ? 6 : 120));
            byte[] before = letters(random, random.nextInt(100)).getBytes(UTF_8);
            String all = new String(before, UTF_8) + secret + letters(random, random.nextInt(5));
            Base64.Encoder alphabet = random.nextBoolean() ? Base64.getEncoder() : Base64.getUrlEncoder();
            String digits =
                    (random.nextBoolean() ? alphabet : alphabet.withoutPadding()).encodeToString(all.getBytes(UTF_8));
            int width = List.of(4, 60, 64, 76, 1000).get(random.nextInt(5));
            String lineBreak =
                    List.of("\n", "\r\n", "\n    ", "\\n", " ", "%0A", "\", \"").get(random.nextInt(7));
            List<String> lines = new ArrayList<>();
            for (int at = 0; at < digits.length(); at += width) {
                String line = digits.substring(at, Math.min(digits.length(), at + width));
                lines.add(lineBreak.equals("%0A") ? URLEncoder.encode(line, UTF_8) : line);
            }
            Redaction redaction = Redaction.of(List.of(secret));

            String shown = redaction.apply(String.join(lineBreak, lines));

            int firstLine = before.length * 8 / 6 / width;
            int lastLine = ((before.length + secret.getBytes(UTF_8).length) * 8 - 1) / 6 / width;
            assertThat(List.of(shown.split(Pattern.quote(lineBreak), -1)).subList(firstLine, lastLine + 1))
                    .as("%s in %s", secret, lines)
                    .containsOnly("[redacted]");
            assertThat(redaction.apply(shown)).isEqualTo(shown);
        }
    }

    @Test
    void removesALineOfBase64ThatHasOnlyTheMiddleOfASecret() {
        String secret = letters(new Random(6), 300);
        String line = Base64.getEncoder().encodeToString(secret.getBytes(UTF_8)).substring(77, 153);

        assertThat(Redaction.of(List.of(secret)).apply("12:00:01 | " + line)).isEqualTo("12:00:01 | [redacted]");
    }

    @Test
    void leavesBase64OfOtherTexts() {
        Random random = new Random(7);
        String other =
                Base64.getMimeEncoder().encodeToString(letters(random, 50_000).getBytes(UTF_8));

        assertThat(Redaction.of(List.of("hunter2", "8f3a91c2-payment-service")).apply(other))
                .isEqualTo(other);
    }

    /** Among them some that need the last two digits of base64, and several bytes. */
    private static String letters(Random random, int length) {
        String letters = "abcxyzABC0189:~>?ÿ€";
        return random.ints(length, 0, letters.length())
                .mapToObj(index -> letters.substring(index, index + 1))
                .collect(Collectors.joining());
    }
}
