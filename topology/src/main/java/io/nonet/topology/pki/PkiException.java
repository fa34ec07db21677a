package io.nonet.topology.pki;

/** Creating or reading a certificate or key failed; usually a problem of the Java installation's cryptography. */
public final class PkiException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PkiException(String what, Throwable cause) {
        super(what + " failed: " + cause.getMessage(), cause);
    }
}
