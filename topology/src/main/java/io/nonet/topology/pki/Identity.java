package io.nonet.topology.pki;

import static java.util.Objects.requireNonNull;

import io.nonet.support.internal.Pem;
import java.io.IOException;
import java.io.StringReader;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/**
 * A certificate and its private key.
 *
 * @param certificatePem the X.509 certificate, PEM
 * @param privateKeyPem the key, PKCS#8 in PEM without a password
 */
public record Identity(String certificatePem, String privateKeyPem) {
    public Identity {
        requireNonNull(certificatePem, "certificatePem");
        requireNonNull(privateKeyPem, "privateKeyPem");
    }

    /** Shows only the certificate, so that the key does not end up in a log. */
    @Override
    public String toString() {
        return "Identity[certificatePem=" + certificatePem + ", privateKeyPem=(redacted)]";
    }

    /**
     * One whose key may be in the older PEM formats of OpenSSL, too.
     *
     * @throws PkiException if it cannot be read
     */
    public static Identity withAnyKey(String certificatePem, String keyPem) {
        try (PEMParser parser = new PEMParser(new StringReader(keyPem))) {
            return new Identity(
                    certificatePem,
                    parser.readObject() instanceof PEMKeyPair pair
                            ? Pem.pem("PRIVATE KEY", pair.getPrivateKeyInfo().getEncoded())
                            : keyPem);
        } catch (IOException e) {
            throw new PkiException("reading a private key", e);
        }
    }
}
