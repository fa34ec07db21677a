package io.nonet.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
}
