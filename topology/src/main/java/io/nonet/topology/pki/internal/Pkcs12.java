package io.nonet.topology.pki.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.PkiException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/** Writes PKCS#12 files, with which browsers and key stores import a certificate and its key. */
public final class Pkcs12 {
    private Pkcs12() {}

    /**
     * Packs a certificate, its key and the CA certificate into one file.
     *
     * @param password encrypts the file; the array is neither changed nor kept
     * @param friendlyName the name that browsers show for the certificate; written in lower case
     * @return the bytes of a {@code .p12} file
     * @throws PkiException if a certificate or key was not made by this package
     */
    public static byte[] of(Identity identity, String caCertificatePem, char[] password, String friendlyName) {
        try {
            String base64 = identity.privateKeyPem().replaceAll("-----.*-----|\\s", "");
            PrivateKey key = KeyFactory.getInstance("EC")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(base64)));
            Certificate[] chain = {certificate(identity.certificatePem()), certificate(caCertificatePem)};
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(friendlyName, key, password, chain);
            var bytes = new ByteArrayOutputStream();
            store.store(bytes, password);
            return bytes.toByteArray();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new PkiException("packing " + friendlyName + " as PKCS#12", e);
        }
    }

    /**
     * Packs the certificates of one or more CAs into a trust store for Java.
     *
     * @throws PkiException if the text has anything else
     */
    public static byte[] trusting(String caCertificatesPem, char[] password) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate authority : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(caCertificatesPem.getBytes(US_ASCII)))) {
                store.setCertificateEntry("ca-" + store.size(), authority);
            }
            var bytes = new ByteArrayOutputStream();
            store.store(bytes, password);
            return bytes.toByteArray();
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException("making a trust store", e);
        }
    }

    private static Certificate certificate(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(US_ASCII)));
    }
}
