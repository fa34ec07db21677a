package io.nonet.topology.pki.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.PkiException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.KeyStore;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class Pkcs12Test {
    private static final Topology TOPOLOGY = Topology.nineNodes();
    private static final ClusterSecrets SECRETS = new SecretsIssuer(
                    TOPOLOGY, ClusterSecrets.DEFAULT_LIFETIME, Clock.systemUTC())
            .issue(Addresses.assign(TOPOLOGY, Subnet.parse("10.83.7.0/24")));
    private static final char[] PASSWORD = "correct horse".toCharArray();

    @Test
    void holdsKeyCertificateAndAuthorityUnderTheFriendlyName() throws Exception {
        byte[] file = Pkcs12.of(SECRETS.operator(), SECRETS.caCertificatePem(), PASSWORD, "nonet operator");

        var store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(file), PASSWORD);
        assertThat(store.size()).isEqualTo(1);
        assertThat(store.getCertificateChain("nonet operator"))
                .containsExactly(
                        TestingCertificates.certificate(SECRETS.operator().certificatePem()),
                        TestingCertificates.certificate(SECRETS.caCertificatePem()));
        assertThat(store.getKey("nonet operator", PASSWORD).getEncoded())
                .isEqualTo(TestingCertificates.key(SECRETS.operator().privateKeyPem()));
    }

    @Test
    void needsItsPassword() throws Exception {
        byte[] file = Pkcs12.of(SECRETS.operator(), SECRETS.caCertificatePem(), PASSWORD, "operator");

        var store = KeyStore.getInstance("PKCS12");
        assertThatThrownBy(() -> store.load(new ByteArrayInputStream(file), "wrong".toCharArray()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("password");
    }

    @Test
    void doesNotChangeThePasswordArray() {
        char[] password = "secret".toCharArray();

        Pkcs12.of(SECRETS.operator(), SECRETS.caCertificatePem(), password, "operator");

        assertThat(password).isEqualTo("secret".toCharArray());
    }

    @Test
    void errorMessagesDoNotContainTheKey() {
        var broken = new Identity(SECRETS.operator().certificatePem(), "c2VjcmV0");

        assertThatThrownBy(() -> Pkcs12.of(broken, SECRETS.caCertificatePem(), PASSWORD, "operator"))
                .isInstanceOf(PkiException.class)
                .hasMessageStartingWith("packing operator as PKCS#12 failed: ")
                .hasMessageNotContaining("c2VjcmV0");
    }
}
