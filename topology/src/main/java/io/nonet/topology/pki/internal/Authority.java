package io.nonet.topology.pki.internal;

import io.nonet.support.internal.Pem;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Components;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.PkiException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.operator.ContentSigner;

/**
 * The certificate authority of a cluster. It signs the certificates of the nodes and of the operator.
 *
 * <p>Users import it into their browsers, so its {@link PermittedNames} keep it from vouching for any other site.
 */
public final class Authority {
    private static final int SERIAL_BITS = 128;
    /** Certificates are valid from this long ago, for machines whose clock is behind. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(3650);

    private final SecureRandom random = new SecureRandom();
    private final X500Name authority;
    private final KeyPair authorityKeys;
    private final PermittedNames permitted;
    private final String certificatePem;
    private final Instant expires;

    /**
     * Creates a new one, for the subnet that the topology of a launched cluster has.
     *
     * @throws TopologyException if the lifetime is not between a second and ten years
     */
    public Authority(Topology topology, Instant now, Duration lifetime) {
        requireLifetime(lifetime);
        authority = new X500Name("CN=Nonet " + topology.name() + " CA");
        try {
            authorityKeys = newKeys();
        } catch (GeneralSecurityException e) {
            throw new PkiException("making the key of the CA of cluster " + topology.name(), e);
        }
        permitted = PermittedNames.of(topology);
        certificatePem = authorityPem(now, lifetime);
        expires = now.plus(lifetime);
    }

    /** One with the name and the key of another, for the subnet that is known by now. */
    Authority(Authority early, Subnet subnet, Instant now, Duration lifetime) {
        authority = early.authority;
        authorityKeys = early.authorityKeys;
        permitted = early.permitted.and(subnet);
        certificatePem = authorityPem(now, lifetime);
        expires = now.plus(lifetime);
    }

    /**
     * Reads one from the text that {@link #withKeyPem} has returned.
     *
     * @throws PkiException if it is another text
     */
    public Authority(String withKeyPem) {
        try (PEMParser parser = new PEMParser(new StringReader(withKeyPem))) {
            if (!(parser.readObject() instanceof X509CertificateHolder certificate
                    && parser.readObject() instanceof PrivateKeyInfo key)) {
                throw new IOException("expected a certificate and then its key");
            }
            KeyFactory keys = KeyFactory.getInstance("EC");
            authority = certificate.getSubject();
            authorityKeys = new KeyPair(
                    keys.generatePublic(new X509EncodedKeySpec(
                            certificate.getSubjectPublicKeyInfo().getEncoded())),
                    keys.generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded())));
            permitted = PermittedNames.read(certificate);
            certificatePem = Pem.pem("CERTIFICATE", certificate.getEncoded());
            expires = certificate.getNotAfter().toInstant();
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException("reading a CA", e);
        }
    }

    public String certificatePem() {
        return certificatePem;
    }

    /** Returns its certificate, and then its private key. */
    public String withKeyPem() {
        return certificatePem
                + Pem.pem("PRIVATE KEY", authorityKeys.getPrivate().getEncoded());
    }

    /** No certificate of it is accepted after this time. */
    public Instant expires() {
        return expires;
    }

    /**
     * Creates a key and a certificate for a node. It has the node's own name only if this authority may vouch for that.
     *
     * @throws TopologyException if the lifetime is not between a second and ten years
     */
    public Identity issue(Topology topology, NodeSpec node, String address, Instant now, Duration lifetime) {
        List<String> ofComponents =
                Components.collect(topology, node, component -> component.certificateNames(topology, node).stream());
        List<String> names = Stream.concat(ofComponents.stream(), Stream.of(node.name(), "localhost"))
                .filter(permitted::has)
                .toList();
        return issue(node.name(), names, List.of("127.0.0.1", address), now, lifetime);
    }

    /** Creates a key and a certificate for the operator. */
    public Identity issueToOperator(Topology topology, Instant now, Duration lifetime) {
        List<String> names = List.of("cli." + topology.datacenter() + ".consul", "cli." + topology.region() + ".nomad");
        return issue("operator", names, List.of(), now, lifetime);
    }

    private static void requireLifetime(Duration lifetime) {
        if (lifetime.compareTo(SHORTEST) < 0 || lifetime.compareTo(LONGEST) > 0) {
            throw new TopologyException("certificate lifetime", "1 second to 3650 days", lifetime.toString());
        }
    }

    /** The authority's self-signed certificate. It cannot sign further authorities. */
    private String authorityPem(Instant now, Duration lifetime) {
        try {
            return signed(certificate(authority, authorityKeys.getPublic(), now, lifetime)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.nameConstraints, true, permitted.constraints())
                    .addExtension(Extension.extendedKeyUsage, false, bothEnds())
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException("making the certificate of " + authority, e);
        }
    }

    /** Creates a key and a certificate with these alternative names, for both ends of a TLS connection. */
    private Identity issue(
            String commonName, List<String> dnsNames, List<String> ipAddresses, Instant now, Duration lifetime) {
        try {
            KeyPair subjectKeys = newKeys();
            var authorityId = new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(authorityKeys.getPublic());
            var certificate = certificate(new X500Name("CN=" + commonName), subjectKeys.getPublic(), now, lifetime)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, bothEnds())
                    .addExtension(Extension.authorityKeyIdentifier, false, authorityId)
                    .addExtension(Extension.subjectAlternativeName, false, alternativeNames(dnsNames, ipAddresses));
            String key = Pem.pem("PRIVATE KEY", subjectKeys.getPrivate().getEncoded());
            return new Identity(signed(certificate), key);
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException("making the certificate of " + commonName, e);
        }
    }

    private static ExtendedKeyUsage bothEnds() {
        return new ExtendedKeyUsage(new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
    }

    private X509v3CertificateBuilder certificate(X500Name subject, PublicKey key, Instant now, Duration lifetime)
            throws GeneralSecurityException, IOException {
        requireLifetime(lifetime);
        var id = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key);
        var serial = new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS - 1);
        var info = SubjectPublicKeyInfo.getInstance(key.getEncoded());
        return new X509v3CertificateBuilder(
                        authority,
                        serial,
                        Date.from(now.minus(CLOCK_SKEW)),
                        Date.from(now.plus(lifetime)),
                        subject,
                        info)
                .addExtension(Extension.subjectKeyIdentifier, false, id);
    }

    private String signed(X509v3CertificateBuilder certificate) throws IOException {
        return Pem.pem("CERTIFICATE", certificate.build(new EcdsaSigner()).getEncoded());
    }

    private static GeneralNames alternativeNames(List<String> dnsNames, List<String> ipAddresses) {
        return new GeneralNames(Stream.concat(
                        dnsNames.stream().map(dns -> new GeneralName(GeneralName.dNSName, dns)),
                        ipAddresses.stream().map(ip -> new GeneralName(GeneralName.iPAddress, ip)))
                .toArray(GeneralName[]::new));
    }

    private KeyPair newKeys() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), random);
        return generator.generateKeyPair();
    }

    /**
     * Signs one certificate with the authority's key, by ECDSA with SHA-256.
     *
     * <p>BouncyCastle's {@code JcaContentSignerBuilder} does the same, but first loads tables for all algorithms, which would slow down
     * the start of commands.
     */
    private final class EcdsaSigner implements ContentSigner {
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();

        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        }

        @Override
        public OutputStream getOutputStream() {
            return content;
        }

        @Override
        public byte[] getSignature() {
            try {
                var signature = Signature.getInstance("SHA256withECDSA");
                signature.initSign(authorityKeys.getPrivate());
                signature.update(content.toByteArray());
                return signature.sign();
            } catch (GeneralSecurityException e) {
                throw new PkiException("signing a certificate", e);
            }
        }
    }
}
