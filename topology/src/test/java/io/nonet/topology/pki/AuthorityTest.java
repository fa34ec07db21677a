package io.nonet.topology.pki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Topology;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class AuthorityTest {
    private static final Instant NOW = Instant.parse("2030-01-02T03:04:05Z");

    private final Topology topology = Topology.nineNodes();
    private final Authority authority = new Authority(topology, NOW, Duration.ofDays(1));

    @Test
    void signsAgainAfterItWasStored() throws Exception {
        Authority stored = new Authority(authority.withKeyPem());

        X509Certificate issued =
                read(stored.issue(topology, topology.node("consul-0"), "10.64.0.9", NOW, Duration.ofSeconds(30))
                        .certificatePem());

        X509Certificate own = read(authority.certificatePem());
        issued.verify(own.getPublicKey());
        assertThat(issued.getIssuerX500Principal()).isEqualTo(own.getSubjectX500Principal());
        assertThat(issued.getNotAfter().toInstant()).isEqualTo(NOW.plusSeconds(30));
        assertThat(stored.certificatePem()).isEqualTo(authority.certificatePem());
        assertThat(stored.expires()).isEqualTo(authority.expires());
    }

    @Test
    void refusesATextThatIsCutOff() {
        String whole = authority.withKeyPem();
        for (int length = 0; length < whole.length() - 30; length += 17) {
            String part = whole.substring(0, length);
            assertThatThrownBy(() -> new Authority(part)).isInstanceOf(PkiException.class);
        }
    }

    private static X509Certificate read(String pem) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(UTF_8)));
    }
}
