package io.nonet.topology.pki.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.PkiException;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.bouncycastle.cert.X509CertificateHolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorityTest {
    private static final Instant NOW = Instant.parse("2030-01-02T03:04:05Z");

    private final Topology topology = Topology.nineNodes().toBuilder()
            .subnet(Subnet.parse("10.64.0.0/24"))
            .build();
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
    void vouchesForEachNodeOfItsCluster() throws Exception {
        Addresses addresses = Addresses.assign(topology, Subnet.parse("192.168.7.0/24"));
        ClusterSecrets secrets =
                new SecretsIssuer(Topology.nineNodes(), Duration.ofDays(1), Clock.fixed(NOW, UTC)).issue(addresses);

        validate(secrets.caCertificatePem(), secrets.operator());
        for (Identity identity : secrets.byNode().values()) {
            validate(secrets.caCertificatePem(), identity);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.64.1.9", "192.168.1.1", "203.0.113.7", "2001:db8::1"})
    void vouchesForNoOtherAddress(String address) {
        Identity identity = authority.issue(topology, topology.node("consul-0"), address, NOW, Duration.ofDays(1));

        assertThatThrownBy(() -> validate(authority.certificatePem(), identity))
                .isInstanceOf(CertPathValidatorException.class);
    }

    @Test
    void permitsNoSiteOfTheInternet() throws Exception {
        PermittedNames permitted = PermittedNames.read(
                new X509CertificateHolder(read(authority.certificatePem()).getEncoded()));

        assertThat(List.of("example.com", "consul.io", "myconsul", "consul-0.example.com"))
                .noneMatch(permitted::has);
        assertThat(List.of("consul-0", "server.dc1.consul", "localhost")).allMatch(permitted::has);
    }

    @Test
    void vouchesForANodeThatIsAddedLater() throws Exception {
        NodeSpec added = topology.node("nomad-client-0");
        Authority before = new Authority(
                Topology.builder()
                        .nomadClients(0)
                        .subnet(Subnet.parse("10.64.0.0/24"))
                        .build(),
                NOW,
                Duration.ofDays(1));

        validate(
                before.certificatePem(),
                new Authority(before.withKeyPem()).issue(topology, added, "10.64.0.77", NOW, Duration.ofDays(1)));
    }

    /** With the authority in the path, since Java ignores the constraints of an anchor. */
    private static void validate(String authorityPem, Identity identity) throws GeneralSecurityException {
        X509Certificate own = read(authorityPem);
        X509Certificate issued = read(identity.certificatePem());
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(own, null)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(NOW));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(issued, own)), parameters);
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
