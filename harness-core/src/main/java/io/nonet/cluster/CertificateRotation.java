package io.nonet.cluster;

/** The choices of {@code Operator.rotateCertificates}. */
public final class CertificateRotation {
    private CertificateRotation() {}

    /** How Nomad gets a new certificate. */
    public enum Nomad {
        RESTART,
        /** By SIGHUP. It then goes on showing Consul the old certificate (hashicorp/nomad#17297). */
        RELOAD
    }
}
