package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.time.Instant;

/**
 * The owner of a cluster and its expiry time, by which {@code nonet sweep} recognises leftovers.
 *
 * @param run id of the run that launched it
 * @param detached whether the cluster keeps running when its owner ends ({@code nonet up}), or not (a test run)
 * @param expires when its certificates expire; the cluster does not work after that
 * @param directory where its certificates are kept
 */
public record Lease(String run, Owner owner, boolean detached, Instant expires, Path directory) {
    public Lease {
        requireNonNull(run, "run");
        requireNonNull(owner, "owner");
        requireNonNull(expires, "expires");
        requireNonNull(directory, "directory");
    }

    /** Whether the certificates are no longer valid at this time. */
    public boolean hasExpired(Instant now) {
        return !expires.isAfter(now);
    }

    /** Returns a copy of this lease with the expiry time of the current certificates. The labels keep the old time, because they cannot be changed. */
    public Lease renewed() {
        if (!directory.isAbsolute()) {
            return this;
        }
        Instant end = new ClusterDirectory(directory).expires().orElse(expires);
        return end.isAfter(expires) ? new Lease(run, owner, detached, end, directory) : this;
    }
}
