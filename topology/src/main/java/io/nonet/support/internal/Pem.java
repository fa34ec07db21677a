package io.nonet.support.internal;

import java.util.Base64;

/** Writes keys and certificates as PEM. */
public final class Pem {
    private Pem() {}

    public static String pem(String type, byte[] der) {
        String body = Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
    }

    private static final int PEM_LINE = 64;
}
