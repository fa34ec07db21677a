package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.pki.Identity;

/** The credentials for a cluster's agents: the CA certificate, and the client certificate and key with which an operator calls them. */
public record Access(String caCertificatePem, Identity operator) {
    public Access {
        requireNonNull(caCertificatePem, "caCertificatePem");
        requireNonNull(operator, "operator");
    }
}
