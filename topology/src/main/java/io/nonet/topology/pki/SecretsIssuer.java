package io.nonet.topology.pki;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.Addresses;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.TokenNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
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
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.ContentSigner;

/**
 * Creates the secrets of one cluster in two steps, so that most of the work is done while the network is being created.
 *
 * <p>The constructor creates what needs no addresses; {@link #issue} creates the nodes' certificates.
 */
public final class SecretsIssuer {
    private static final int GOSSIP_KEY_BYTES = 32;
    private static final int SERIAL_BITS = 128;
    private static final int PEM_LINE = 64;
    /** Certificates are valid from this long ago, for machines whose clock is behind. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(3650);

    private final Topology topology;
    private final X500Name authority;
    private final Instant notBefore;
    private final Instant notAfter;
    private final SecureRandom random = new SecureRandom();
    /** The authority's keys. They are never written anywhere. */
    private final KeyPair authorityKeys;

    private final String caCertificatePem;
    private final Identity operator;
    private final String consulGossipKey;
    private final String nomadGossipKey;

    /**
     * Creates the certificate authority, the operator's certificate and the gossip keys.
     *
     * @param lifetime how long from now all certificates are valid, at most ten years
     * @throws TopologyException if the lifetime is out of range
     */
    public SecretsIssuer(Topology topology, Duration lifetime, Clock clock) {
        this.topology = requireNonNull(topology, "topology");
        if (lifetime.compareTo(SHORTEST) < 0 || lifetime.compareTo(LONGEST) > 0) {
            throw new TopologyException("certificate lifetime", "1 second to 3650 days", lifetime.toString());
        }
        authority = new X500Name("CN=Nonet " + topology.name() + " CA");
        Instant now = clock.instant();
        notBefore = now.minus(CLOCK_SKEW);
        notAfter = now.plus(lifetime);
        try {
            authorityKeys = newKeys();
        } catch (GeneralSecurityException e) {
            throw new PkiException("making the key of the certificate authority of cluster " + topology.name(), e);
        }
        caCertificatePem = authorityPem();
        operator = issue(
                "operator",
                List.of("cli." + topology.datacenter() + ".consul", "cli." + topology.region() + ".nomad"),
                List.of());
        consulGossipKey = gossipKey();
        nomadGossipKey = gossipKey();
    }

    /**
     * Creates a certificate and key for every node, and the ACL tokens; each call gives new ones.
     *
     * @throws TopologyException if a node has no address
     */
    public ClusterSecrets issue(Addresses addresses) {
        Map<String, Identity> byNode = new LinkedHashMap<>();
        for (NodeSpec node : topology.nodes()) {
            byNode.put(node.name(), issue(node.name(), names(node), List.of("127.0.0.1", addresses.of(node))));
        }
        Map<String, String> tokens = new LinkedHashMap<>();
        TokenNames.all(topology)
                .forEach(name -> tokens.put(name, UUID.randomUUID().toString()));
        return new ClusterSecrets(caCertificatePem, byNode, operator, consulGossipKey, nomadGossipKey, tokens);
    }

    /** The DNS names in a node's certificate. */
    private List<String> names(NodeSpec node) {
        List<String> ofComponents =
                Components.collect(topology, node, component -> component.certificateNames(topology, node).stream());
        return Stream.concat(ofComponents.stream(), Stream.of(node.name(), "localhost"))
                .toList();
    }

    private String gossipKey() {
        byte[] key = new byte[GOSSIP_KEY_BYTES];
        random.nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    /** The authority's self-signed certificate. It cannot sign further authorities. */
    private String authorityPem() {
        try {
            return signed(certificate(authority, authorityKeys.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException("making the certificate of " + authority, e);
        }
    }

    /** Creates a key and a certificate with these alternative names, for both ends of a TLS connection. */
    private Identity issue(String commonName, List<String> dnsNames, List<String> ipAddresses) {
        try {
            KeyPair subjectKeys = newKeys();
            var authorityId = new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(authorityKeys.getPublic());
            KeyPurposeId[] bothEnds = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            var certificate = certificate(new X500Name("CN=" + commonName), subjectKeys.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(bothEnds))
                    .addExtension(Extension.authorityKeyIdentifier, false, authorityId)
                    .addExtension(Extension.subjectAlternativeName, false, alternativeNames(dnsNames, ipAddresses));
            String key = pem("PRIVATE KEY", subjectKeys.getPrivate().getEncoded());
            return new Identity(signed(certificate), key);
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException("making the certificate of " + commonName, e);
        }
    }

    private X509v3CertificateBuilder certificate(X500Name subject, PublicKey key)
            throws GeneralSecurityException, IOException {
        var id = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key);
        var serial = new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS - 1);
        var info = SubjectPublicKeyInfo.getInstance(key.getEncoded());
        return new X509v3CertificateBuilder(authority, serial, Date.from(notBefore), Date.from(notAfter), subject, info)
                .addExtension(Extension.subjectKeyIdentifier, false, id);
    }

    private String signed(X509v3CertificateBuilder certificate) throws IOException {
        return pem("CERTIFICATE", certificate.build(new EcdsaSigner()).getEncoded());
    }

    static String pem(String type, byte[] der) {
        String body = Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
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
