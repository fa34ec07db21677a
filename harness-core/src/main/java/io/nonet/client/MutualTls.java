package io.nonet.client;

import io.nonet.client.internal.OkHttpClients;
import io.nonet.topology.pki.Identity;
import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import nonet.internal.okhttp3.CipherSuite;
import nonet.internal.okhttp3.ConnectionPool;
import nonet.internal.okhttp3.ConnectionSpec;
import nonet.internal.okhttp3.OkHttpClient;
import nonet.internal.okhttp3.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * The client's certificate and the CA that it trusts, for connections to agents.
 *
 * <p>Create it once per cluster and share it between the clients of all nodes. Thread-safe; needs no closing.
 */
public final class MutualTls {

    private static final int IDLE_CONNECTIONS = 5;
    /**
     * Less than OkHttp's default of five minutes: a Nomad agent accepts only 100 connections from one address
     * ({@code limits.http_max_conns_per_client}), and all clients and browsers on the host share one.
     */
    private static final int IDLE_SECONDS = 10;

    private final OkHttpClient http;

    private final Credentials credentials;

    private MutualTls(OkHttpClient http, Credentials credentials) {
        this.http = http;
        this.credentials = credentials;
    }

    /**
     * Presents {@code identity} to servers, and accepts only servers with a certificate of this CA for the host that is called.
     *
     * @throws IllegalArgumentException if a certificate or the key (PKCS#8) is not valid PEM
     */
    public static MutualTls client(Identity identity, String caCertificatePem) {
        Objects.requireNonNull(identity, "identity");
        Objects.requireNonNull(caCertificatePem, "caCertificatePem");
        Credentials credentials = new Credentials(identity, caCertificatePem);
        return new MutualTls(
                OkHttpClients.oneAttempt()
                        .sslSocketFactory(context(credentials).getSocketFactory(), credentials)
                        .connectionSpecs(List.of(chaChaFirst()))
                        // One call per connection: a cut connection fails only one call, and no reader thread is
                        // needed.
                        .protocols(List.of(Protocol.HTTP_1_1))
                        // Each call sets a limit for the whole call instead.
                        .connectTimeout(Duration.ZERO)
                        .readTimeout(Duration.ZERO)
                        .writeTimeout(Duration.ZERO)
                        .build(),
                credentials);
    }

    /**
     * From now on all clients that share this open their new connections with other certificates.
     *
     * @throws IllegalArgumentException as {@link #client} does
     */
    public void renew(Identity identity, String caCertificatePem) {
        credentials.set(identity, caCertificatePem);
    }

    /**
     * Presents {@code identity} to servers, for TLS connections of your own.
     *
     * @throws IllegalArgumentException as {@link #client} does
     */
    public static KeyManager presenting(Identity identity) {
        OwnCertificate own = OwnCertificate.of(identity);
        return presenting(() -> own);
    }

    /** Java's AES-GCM is fast only once the optimizing compiler has got to it, which the command and short tests never see. */
    private static ConnectionSpec chaChaFirst() {
        List<CipherSuite> usual = Objects.requireNonNull(ConnectionSpec.RESTRICTED_TLS.cipherSuites());
        return new ConnectionSpec.Builder(ConnectionSpec.RESTRICTED_TLS)
                .cipherSuites(usual.stream()
                        .sorted(Comparator.comparing(suite -> !suite.javaName().contains("CHACHA20")))
                        .toArray(CipherSuite[]::new))
                .build();
    }

    /** A client with a connection pool of its own, so that one node's dead connections can be dropped alone. */
    OkHttpClient forOneNode() {
        return http.newBuilder()
                .connectionPool(
                        OkHttpClients.known(new ConnectionPool(IDLE_CONNECTIONS, IDLE_SECONDS, TimeUnit.SECONDS)))
                .build();
    }

    /** Returns a context for a client of your own, with sockets or engines. Like the two managers, it follows {@link #renew}. */
    public SSLContext sslContext() {
        return context(credentials);
    }

    public X509KeyManager keyManager() {
        return presenting(() -> credentials.own);
    }

    public X509TrustManager trustManager() {
        return credentials;
    }

    /** Sets up Java's TLS without key stores: loading them would take longer than the few calls of a command. */
    private static SSLContext context(Credentials credentials) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {presenting(() -> credentials.own)}, new TrustManager[] {credentials}, null);
            return context;
        } catch (GeneralSecurityException failure) {
            throw new IllegalArgumentException("Java can't use these certificates for TLS", failure);
        }
    }

    private record OwnCertificate(List<X509Certificate> chain, PrivateKey key) {
        static OwnCertificate of(Identity identity) {
            List<X509Certificate> chain = List.of(certificates("the client's certificate", identity.certificatePem()));
            return new OwnCertificate(
                    chain,
                    MutualTls.key(
                            identity.privateKeyPem(),
                            chain.get(0).getPublicKey().getAlgorithm()));
        }
    }

    /** The current certificates. As a trust manager it asks Java's own, for the current authorities. */
    private static final class Credentials implements X509TrustManager {
        private volatile OwnCertificate own;
        private volatile X509TrustManager trusted;

        Credentials(Identity identity, String caCertificatePem) {
            own = OwnCertificate.of(identity);
            trusted = trusting(caCertificatePem);
        }

        void set(Identity identity, String caCertificatePem) {
            own = OwnCertificate.of(identity);
            trusted = trusting(caCertificatePem);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            trusted.checkClientTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            trusted.checkServerTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return trusted.getAcceptedIssuers();
        }
    }

    private static X509TrustManager trusting(String caCertificatePem) {
        X509Certificate[] authorities = certificates("the CA certificate", caCertificatePem);
        try {
            PKIXBuilderParameters rules = new PKIXBuilderParameters(
                    Arrays.stream(authorities)
                            .map(authority -> new TrustAnchor(authority, null))
                            .collect(Collectors.toSet()),
                    null);
            // Clusters have no revocation list, because their certificates expire with them.
            rules.setRevocationEnabled(false);
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(new CertPathTrustManagerParameters(rules));
            return (X509TrustManager) trust.getTrustManagers()[0];
        } catch (GeneralSecurityException failure) {
            throw new IllegalArgumentException("Java can't use these certificates for TLS", failure);
        }
    }

    private static X509Certificate[] certificates(String what, String pem) {
        try {
            X509Certificate[] found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
                    .toArray(X509Certificate[]::new);
            if (found.length > 0) {
                return found;
            }
            throw new CertificateException("nothing between BEGIN CERTIFICATE and END CERTIFICATE");
        } catch (CertificateException failure) {
            throw new IllegalArgumentException("Expected " + what + " in PEM", failure);
        }
    }

    private static PrivateKey key(String pem, String algorithm) {
        String base64 = pem.replaceAll("-----(BEGIN|END) PRIVATE KEY-----", "").replaceAll("\\s", "");
        try {
            return KeyFactory.getInstance(algorithm)
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(base64)));
        } catch (GeneralSecurityException | IllegalArgumentException failure) {
            // Without the text and the cause, which may contain the key.
            throw new IllegalArgumentException(
                    "Expected the client's private key in PEM as PKCS#8 (BEGIN PRIVATE KEY), for " + algorithm);
        }
    }

    /** Presents the same client certificate to every server, whatever CAs the server accepts; never acts as a server. */
    private static X509KeyManager presenting(Supplier<OwnCertificate> own) {
        return new X509ExtendedKeyManager() {
            @Override
            public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
                return new String[] {"client"};
            }

            @Override
            public String chooseClientAlias(
                    String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
                return "client";
            }

            @Override
            public String chooseEngineClientAlias(
                    String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
                return "client";
            }

            @Override
            public X509Certificate[] getCertificateChain(String alias) {
                return own.get().chain().toArray(X509Certificate[]::new);
            }

            @Override
            public PrivateKey getPrivateKey(String alias) {
                return own.get().key();
            }

            @Override
            public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
                return null;
            }

            @Override
            public @Nullable String chooseServerAlias(
                    String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
                return null;
            }
        };
    }
}
