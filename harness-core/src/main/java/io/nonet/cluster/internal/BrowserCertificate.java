package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.pki.internal.Pkcs12;
import java.security.SecureRandom;
import java.util.stream.Collectors;

/** The operator's certificate and key as a PKCS#12 file, which browsers can import, and the file's password. */
public final class BrowserCertificate {
    private static final int PASSWORD_LENGTH = 16;
    /** The characters of a password. Those that look alike, such as l and 1, are left out. */
    private static final String PASSWORD_LETTERS = "abcdefghijkmnpqrstuvwxyz23456789";

    private final byte[] file;
    private final String password;

    private BrowserCertificate(byte[] file, String password) {
        this.file = file;
        this.password = password;
    }

    /** The certificate of a cluster's operator, with a random password. */
    public static BrowserCertificate of(String cluster, Access access) {
        SecureRandom random = new SecureRandom();
        String password = random.ints(PASSWORD_LENGTH, 0, PASSWORD_LETTERS.length())
                .mapToObj(letter -> PASSWORD_LETTERS.substring(letter, letter + 1))
                .collect(Collectors.joining());
        return of(cluster, access, password);
    }

    /** The certificate of a cluster's operator, with this password. */
    public static BrowserCertificate of(String cluster, Access access, String password) {
        requireNonNull(password, "password");
        byte[] file =
                Pkcs12.of(access.operator(), access.caCertificatePem(), password.toCharArray(), cluster + " operator");
        return new BrowserCertificate(file, password);
    }

    public byte[] file() {
        return file.clone();
    }

    public String password() {
        return password;
    }

    /** Leaves out the key and the password. */
    @Override
    public String toString() {
        return "BrowserCertificate(" + file.length + " bytes)";
    }
}
